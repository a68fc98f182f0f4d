package io.murmur.load.report;

import static io.murmur.load.drill.Findings.INCOMPLETE;

import java.util.ArrayList;
import java.util.List;

/// All results of one run, including the raw data that is embedded in the page.
///
/// @param isResult whether the curves were measured long enough to draw conclusions
/// @param conditions facts about the machine and the run, one per line
record Findings(
        String title,
        boolean isResult,
        List<String> conditions,
        List<PerformanceGoal> promises,
        List<Section> sections,
        List<Drill.Ended> drills,
        List<Curves.Round> rounds) {

    /// @param says the text that explains what the section shows and how to read it
    record Section(String title, String says, List<Chart> charts, List<String> notes) {}

    /// Returns a section for each curve, followed by a section about memory.
    static List<Section> sections(Curves curves, Chart memory) {
        List<Section> sections = new ArrayList<>();
        if (!curves.failures().isEmpty()) {
            sections.add(new Section("Failed rounds", """
                A server closed a connection or did not reply at all. These rounds are missing from the curves.\
                """, List.of(), curves.failures()));
        }
        for (Chapter chapter : Chapter.ALL) {
            List<Chart> charts = chapter.readPercents().stream()
                    .flatMap(readPercent -> chapter.figures().stream()
                            .map(figure -> curves.chart(chapter.curve(), readPercent, figure)))
                    .filter(chart -> !chart.lines().isEmpty())
                    .toList();
            if (!charts.isEmpty()) {
                sections.add(new Section(chapter.title(), chapter.explanation(), charts, List.of()));
            }
        }
        sections.add(new Section("Memory during the run", """
            The chart shows every node while the stores took turns with all loads above. Lines should rise with the \
            stored data and then stay level. A line that keeps rising indicates a leak.\
            """, List.of(memory), List.of()));
        return sections;
    }

    Findings with(Drill.Ended drill) {
        List<Drill.Ended> more = new ArrayList<>(drills);
        more.add(drill);
        return new Findings(title, isResult, conditions, promises, sections, more, rounds);
    }

    int exitCode() {
        if (!isAllKept()) {
            return 1;
        }
        return drills.stream().anyMatch(drill -> drill.exit() == INCOMPLETE) ? INCOMPLETE : 0;
    }

    private boolean isAllKept() {
        return drills.stream().allMatch(drill -> drill.exit() == 0 || drill.exit() == INCOMPLETE)
                && (!isResult || promises.stream().allMatch(PerformanceGoal::isKept));
    }
}
