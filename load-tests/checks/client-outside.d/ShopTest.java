package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.client.MurmurException;
import io.murmur.testkit.MurmurCluster;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/// Runs the shop on the smaller side of a partition, and Spring Data Redis on the larger one.
@SpringBootTest
class ShopTest {

    @RegisterExtension
    static final MurmurCluster murmur =
            MurmurCluster.threeNodes().settings("murmur.namespaces.carts.protocol = passive");

    @DynamicPropertySource
    static void addresses(DynamicPropertyRegistry properties) {
        properties.add("shop.murmur-url", () -> murmur.node(3).url());
        properties.add("spring.data.redis.port", () -> murmur.node(1).port());
    }

    @Test
    void fillsCartDuringPartitionAndOrdersAfterIt(@Autowired Shop.Carts carts, @Autowired StringRedisTemplate redis) {
        assertEquals(17, Runtime.version().feature());
        murmur.isolate(3);
        carts.add("ann", "milk");
        redis.opsForSet().add("carts:ann", "tea");
        assertEquals(Set.of("milk"), carts.itemsOf("ann"));
        assertThrows(MurmurException.class, () -> carts.order("ann"));

        murmur.heal();
        murmur.awaitConvergence();
        assertEquals(Set.of("milk", "tea"), carts.itemsOf("ann"));
        carts.order("ann");
        assertEquals("2", redis.opsForValue().get("orders:ann"));
    }
}
