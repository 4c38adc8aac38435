package io.embeddedcluster.rocketmq.oracle;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Prints a frame without the values that differ between two runs of one server: ports, times, places in the log, and the order of sets. */
final class FrameText {

    /** Places in the log, or in a queue that all cases share. */
    private static final Set<String> PLACES =
            Set.of("commitLogOffset", "tranStateTableOffset", "indexLastUpdatePhyoffset");

    private FrameText() {}

    static String of(RemotingCommand frame, String brokerAddress) {
        Map<String, String> fields = new TreeMap<>(Objects.requireNonNullElse(frame.getExtFields(), Map.of()));
        fields.replaceAll((name, value) -> PLACES.contains(name) ? "<place>" : value);
        fields.computeIfPresent(
                "properties",
                (name, value) -> new TreeMap<>(MessageDecoder.string2messageProperties(value)).toString());
        fields.computeIfPresent(
                "recallHandle",
                (name, value) -> new String(Base64.getUrlDecoder().decode(value), StandardCharsets.UTF_8));
        int port = Integer.parseInt(brokerAddress.substring(brokerAddress.indexOf(':') + 1));
        return "code %s flag %s %s %s %s remark '%s' %s%s"
                .formatted(
                        frame.getCode(),
                        frame.getFlag(),
                        frame.getLanguage(),
                        frame.getVersion(),
                        frame.getSerializeTypeCurrentRPC(),
                        Objects.toString(frame.getRemark(), ""),
                        fields,
                        body(frame))
                .replace(brokerAddress, "<broker>")
                .replaceAll("127\\.0\\.0\\.1:\\d+", "<client>")
                .replaceAll(
                        "7F000001" + HexFormat.of().withUpperCase().toHexDigits(port) + "\\p{XDigit}{16}",
                        "<offset id>")
                .replaceAll("\\p{XDigit}{32,}", "<new id>")
                .replaceAll("\\b\\d{13}\\b", "<time>");
    }

    private static String body(RemotingCommand frame) {
        byte[] body = frame.getBody();
        if (body == null) {
            return "";
        }
        if (body[0] == '{') {
            // Tables of offsets have objects as their keys, and a rate depends on the moment.
            String json = new String(body, StandardCharsets.UTF_8)
                    .replaceAll("(\\{[^{}]*}):", "'$1':")
                    .replaceAll("Tps\":[^,}]+", "Tps\":0");
            return "\n  " + sorted(JsonParser.parseString(json));
        }
        StringBuilder text = new StringBuilder();
        for (ByteBuffer records = ByteBuffer.wrap(body); records.hasRemaining(); ) {
            text.append("\n  ").append(message(MessageDecoder.decode(records, true, false), frame.isResponseType()));
        }
        return text.toString();
    }

    private static String sorted(JsonElement json) {
        if (json.isJsonArray()) {
            return json.getAsJsonArray().asList().stream()
                    .map(FrameText::sorted)
                    .sorted()
                    .toList()
                    .toString();
        }
        if (json.isJsonObject()) {
            return json.getAsJsonObject().entrySet().stream()
                    .map(member -> member.getKey() + ":" + sorted(member.getValue()))
                    .sorted()
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        return json.toString();
    }

    private static String message(MessageExt message, boolean isInOwnQueue) {
        return "%s/%s@%s flag %s sysFlag %s born %s %s stored %s %s retries %s half %s crc %s body %s %s"
                .formatted(
                        message.getTopic(),
                        message.getQueueId(),
                        isInOwnQueue ? message.getQueueOffset() : "<place>",
                        message.getFlag(),
                        message.getSysFlag(),
                        message.getBornTimestamp(),
                        message.getBornHost(),
                        message.getStoreTimestamp(),
                        message.getStoreHost(),
                        message.getReconsumeTimes(),
                        message.getPreparedTransactionOffset() != 0,
                        message.getBodyCRC(),
                        Arrays.hashCode(message.getBody()),
                        new TreeMap<>(Objects.requireNonNullElse(message.getProperties(), Map.of())));
    }
}
