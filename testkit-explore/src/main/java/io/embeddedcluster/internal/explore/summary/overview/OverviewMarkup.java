package io.embeddedcluster.internal.explore.summary.overview;

import static io.embeddedcluster.internal.explore.summary.Summary.number;

import io.embeddedcluster.internal.explore.explain.FindText;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.Result.Category;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.Tally;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.text.Shown;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the list of explorations as HTML. The HTML has no empty line, so GitHub takes none of its text as Markdown.
 *
 * @param mostItems of the finds, and of the explorations
 */
record OverviewMarkup(Overview overview, Links links, int mostItems) {

    private static final int MOST_CHARS = 600;

    record Link(String text, String address) {}

    /** The addresses of the pages. By default, there are no pages. */
    interface Links {
        default List<Link> ofGrids(Summary summary) {
            return List.of();
        }

        default Optional<String> ofFind(Summary summary, Summary.Row find) {
            return Optional.empty();
        }
    }

    String html() {
        List<Summary> all = overview.summaries().stream()
                .sorted(Comparator.comparing(
                                (Summary summary) -> summary.tally().bugCount() == 0)
                        .thenComparing(summary -> !summary.obstacle().isEmpty())
                        .thenComparing(OverviewMarkup::name))
                .toList();
        List<String> finds = all.stream().flatMap(this::bugs).toList();
        long unjudgedCount = all.stream().filter(Summary::isWithoutResult).count();
        String headline = number(all.size(), "exploration") + ": "
                + Tally.of(all).words()
                + (unjudgedCount == 0
                        ? ""
                        : ", and " + number(unjudgedCount, "exploration") + " without a judged case");
        return "<div class=\"result " + (finds.isEmpty() ? "OK" : "BROKEN") + "\">\n<h2>" + headline + "</h2>\n"
                + (finds.isEmpty() ? "" : "<ul class=\"list\">\n" + limited(finds) + "</ul>\n")
                + "</div>\n<table class=\"overview\">\n"
                + cells(
                        "th",
                        Stream.of(
                                "Test",
                                "Result",
                                "Cases judged",
                                "Moments judged",
                                "Faults judged",
                                "Passed",
                                "Failed",
                                "Not judged",
                                "Not tried",
                                "Time"))
                + "\n" + limited(all.stream().map(this::line).toList()) + "</table>\n"
                + Stream.concat(
                                Stream.of(
                                        "A case is judged if it has passed or failed for certain. A moment or a fault is judged if one of its cases is. Several failed cases can show one bug."),
                                Stream.concat(
                                        Stream.of("This summary has only the first " + mostItems
                                                        + " bugs and explorations.")
                                                .filter(any -> Math.max(all.size(), finds.size()) > mostItems),
                                        overview.remarks().stream().limit(mostItems)))
                        .map(remark -> "<p class=\"faint\">" + escaped(remark) + "</p>\n")
                        .collect(Collectors.joining());
    }

    private String limited(List<String> lines) {
        return lines.stream().limit(mostItems).map(line -> line + "\n").collect(Collectors.joining());
    }

    private Stream<String> bugs(Summary summary) {
        return Stream.concat(
                summary.finds().map(find -> find(summary, find)),
                summary.isFlaky() ? Stream.of("<li><b>" + escaped(summary.flakiness()) + "</b></li>") : Stream.empty());
    }

    private String find(Summary summary, Summary.Row find) {
        String name = links.ofFind(summary, find)
                .map(address -> html(new Link(find.words(), address)))
                .orElse(escaped(find.words()));
        String harm = FindText.harm(find.failure());
        String cause = FindText.cause(find.failure())
                .map(fact -> "<br><b>" + fact.label() + "</b> " + escaped(fact.text()))
                .collect(Collectors.joining());
        return "<li><b>" + escaped(harm) + "</b><br>" + escaped(name(summary)) + ", after " + name + cause + "</li>";
    }

    private String line(Summary summary) {
        String test = escaped(name(summary))
                + links.ofGrids(summary).stream().map(link -> " " + html(link)).collect(Collectors.joining());
        if (!summary.obstacle().isEmpty()) {
            return "<tr><td>" + test + "</td><td colspan=\"9\">"
                    + escaped("not explored, because " + summary.obstacle()) + "</td></tr>";
        }
        String gaps = summary.gaps().isEmpty()
                ? ""
                : "<details><summary>" + number(summary.gaps().size(), "remark") + "</summary>"
                        + escaped(String.join("\n", summary.gaps())) + "</details>";
        String result = escaped(summary.headline());
        return cells(
                "td",
                Stream.of(
                        test + gaps,
                        summary.tally().bugCount() == 0 ? result : "<b class=\"toned BROKEN\">" + result + "</b>",
                        summary.count(Result::isJudged) + " of "
                                + summary.rows().size(),
                        coverage(summary, ArmedFault.Aim::moment),
                        coverage(summary, ArmedFault.Aim::fault),
                        summary.count(each -> each.category() == Category.PASSED),
                        summary.count(each -> each.isJudged() && each.category() != Category.PASSED),
                        summary.count(each -> each.category() == Category.UNKNOWN),
                        summary.count(each -> each.category() == Category.NOT_TRIED),
                        summary.time().toSeconds() + " s"));
    }

    private static String coverage(Summary summary, Function<ArmedFault.Aim, String> part) {
        Function<Predicate<Result>, Long> distinctCount = isCounted -> summary.rows().stream()
                .filter(row -> isCounted.test(row.result()))
                .flatMap(row -> row.aims().stream())
                .map(part)
                .distinct()
                .count();
        return distinctCount.apply(Result::isJudged) + " of " + distinctCount.apply(any -> true);
    }

    /** {@return the name of a test without its package} */
    static String name(Summary summary) {
        return Summary.withoutPackage(summary.test())
                + (summary.shard().equals(Shard.WHOLE) ? "" : ", shard " + summary.shard());
    }

    private static String cells(String element, Stream<Object> contents) {
        return contents.map(content -> "<" + element + ">" + content + "</" + element + ">")
                .collect(Collectors.joining("", "<tr>", "</tr>"));
    }

    private static String html(Link link) {
        return "<a href=\"" + link.address().replace("&", "&amp;") + "\">" + escaped(link.text()) + "</a>";
    }

    private static String escaped(String whole) {
        String text = Shown.text(whole);
        return (text.length() > MOST_CHARS ? text.substring(0, MOST_CHARS) + "…" : text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replaceAll("\\R", "<br>");
    }
}
