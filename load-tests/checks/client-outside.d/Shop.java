package shop;

import io.murmur.client.MurmurClient;
import java.util.Set;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Service;

/// An application whose carts stay writable during a network partition, while its orders need a majority.
@SpringBootApplication
public class Shop {

    @Bean
    MurmurClient murmur(@Value("${shop.murmur-url}") String url) {
        return MurmurClient.connect(url);
    }

    @Service
    record Carts(MurmurClient db) {

        void add(String user, String item) {
            db.sadd("carts:" + user, item);
        }

        Set<String> itemsOf(String user) {
            return db.smembers("carts:" + user);
        }

        void order(String user) {
            db.set("orders:" + user, itemsOf(user).size());
        }
    }
}
