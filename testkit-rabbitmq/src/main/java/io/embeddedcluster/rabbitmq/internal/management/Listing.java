package io.embeddedcluster.rabbitmq.internal.management;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.rabbitmq.internal.definitions.Accounts;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Sorts, filters and pages a list, and selects its fields, as the query of a request asks.
 *
 * @spec https://www.rabbitmq.com/docs/http-api-reference#pagination Pagination
 */
record Listing(Map<String, String> query) {

    private static final int DEFAULT_PAGE_SIZE = 100;

    /**
     * The number of entries on one page of a list in the management API. As in RabbitMQ, a node refuses a higher {@code page_size}.
     */
    @Limit("RabbitMQ")
    private static final int MOST_PAGE_SIZE = 500;

    // Reference rabbitmq#the-management-api: A request for a list, such as `/api/queues`, takes the query parameters
    // `columns`, `sort`, `sort_reverse`, `page`, `page_size`, `name` and `use_regex`.
    JsonElement of(List<JsonObject> entries) {
        Comparator<JsonObject> order = by(query.getOrDefault("sort", "vhost"))
                .thenComparing(by("vhost"))
                .thenComparing(by("name"));
        List<JsonObject> sorted = entries.stream()
                .sorted("true".equals(query.get("sort_reverse")) ? order.reversed() : order)
                .toList();
        return query.containsKey("page") ? page(sorted) : columns(Json.of(sorted));
    }

    private static Comparator<JsonObject> by(String field) {
        return Comparator.<JsonObject>comparingDouble(entry -> at(entry, field)
                        .filter(JsonPrimitive::isNumber)
                        .map(JsonPrimitive::getAsDouble)
                        .orElse(0.0))
                .thenComparing(entry ->
                        at(entry, field).map(JsonPrimitive::getAsString).orElse(""));
    }

    /** {@return the value of a field, whose name has a dot for each level} */
    private static Optional<JsonPrimitive> at(JsonObject entry, String field) {
        JsonElement value = entry;
        for (String name : field.split("\\.", -1)) {
            value = value instanceof JsonObject object ? object.get(name) : null;
        }
        return value instanceof JsonPrimitive primitive ? Optional.of(primitive) : Optional.empty();
    }

    private JsonElement page(List<JsonObject> all) {
        int page = number("page", 0);
        int size = number("page_size", DEFAULT_PAGE_SIZE);
        if (page < 1 || size < 1 || size > MOST_PAGE_SIZE) {
            throw new ApiException(
                    ApiResponse.BAD_REQUEST,
                    "invalid_pagination_parameters",
                    "Invalid pagination parameters: page number " + query.get("page") + ", page size "
                            + query.getOrDefault("page_size", "undefined"));
        }
        Pattern filter = nameFilter();
        List<JsonObject> matching = all.stream()
                .filter(entry -> filter.matcher(at(entry, "name")
                                .map(JsonPrimitive::getAsString)
                                .orElse(""))
                        .find())
                .toList();
        long skipped = (page - 1L) * size;
        if (skipped > matching.size()) {
            throw new ApiException(
                    ApiResponse.BAD_REQUEST,
                    "page_out_of_range",
                    "Page out of range, page: " + page + " page size: " + size + ", len: " + matching.size());
        }
        List<JsonObject> items = matching.stream().skip(skipped).limit(size).toList();
        return Json.object(
                "filtered_count",
                matching.size(),
                "item_count",
                items.size(),
                "items",
                columns(Json.of(items)),
                "page",
                page,
                "page_count",
                (matching.size() + size - 1) / size,
                "page_size",
                size,
                "total_count",
                all.size());
    }

    /** {@return the value of a parameter; 0 if it is not a number} */
    private int number(String parameter, int otherwise) {
        String digits = query.getOrDefault(parameter, Integer.toString(otherwise));
        return digits.matches("\\d{1,9}") ? Integer.parseInt(digits) : 0;
    }

    private Pattern nameFilter() {
        try {
            return Pattern.compile(
                    query.getOrDefault("name", ""),
                    Pattern.CASE_INSENSITIVE | ("true".equals(query.get("use_regex")) ? 0 : Pattern.LITERAL));
        } catch (PatternSyntaxException e) {
            throw Accounts.notRegular(e);
        }
    }

    /** {@return an object or a list with only the fields of the parameter {@code columns}} */
    JsonElement columns(JsonElement whole) {
        String columns = query.getOrDefault("columns", "");
        return columns.isEmpty() ? whole : select(whole, List.of(columns.split(",", -1)));
    }

    private static JsonElement select(JsonElement whole, List<String> fields) {
        if (whole instanceof JsonArray array) {
            return Json.of(
                    array.asList().stream().map(each -> select(each, fields)).toList());
        }
        if (!(whole instanceof JsonObject object)) {
            return whole;
        }
        JsonObject selected = new JsonObject();
        object.asMap().forEach((name, value) -> {
            List<String> inner = fields.stream()
                    .filter(field -> field.startsWith(name + "."))
                    .map(field -> field.substring(name.length() + 1))
                    .toList();
            if (fields.contains(name) || !inner.isEmpty()) {
                selected.add(name, fields.contains(name) ? value : select(value, inner));
            }
        });
        return selected;
    }
}
