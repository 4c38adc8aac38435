package io.embeddedcluster.registry.internal.api;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.bridge.RegistryException.Code;
import io.embeddedcluster.registry.internal.store.Change;
import io.embeddedcluster.registry.internal.store.Fields;
import io.embeddedcluster.registry.internal.store.Setting;
import io.embeddedcluster.registry.internal.store.Subjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The levels and modes of subjects, and their routes. A subject without a setting has the setting of the whole registry. */
record Settings(Subjects subjects, Level defaultLevel) {

    private static final String LEVEL = "compatibilityLevel";
    private static final String NORMALIZE = "normalize";
    private static final String MODE = "mode";
    private static final List<String> LACKED_CONFIGS = List.of(
            "alias",
            "aliasForDeks",
            "compatibilityGroup",
            "compatibilityPolicy",
            "defaultMetadata",
            "overrideMetadata",
            "defaultRuleSet",
            "overrideRuleSet",
            "validateFields",
            "validateRules");

    Level level(String subject) {
        return inherited(Setting.CONFIG, subject, fields -> fields.text(LEVEL))
                .map(Settings::levelNamed)
                .orElse(defaultLevel);
    }

    boolean normalizes(String subject) {
        return inherited(Setting.CONFIG, subject, fields -> fields.flag(NORMALIZE))
                .orElse(false);
    }

    Mode mode(String subject) {
        Function<String, Mode> of = owner -> inherited(Setting.MODE, owner, fields -> fields.text(MODE))
                .map(Settings::modeNamed)
                .orElse(Mode.READWRITE);
        return of.apply(Setting.GLOBAL) == Mode.READONLY_OVERRIDE ? Mode.READONLY_OVERRIDE : of.apply(subject);
    }

    void requireWritable(String subject) {
        Mode mode = mode(subject);
        if (mode == Mode.READONLY || mode == Mode.READONLY_OVERRIDE) {
            throw new RegistryException(Code.NOT_PERMITTED, owner(subject) + " is in read-only mode");
        }
    }

    private static String owner(String subject) {
        return subject.equals(Setting.GLOBAL) ? "The registry" : "Subject '" + subject + "'";
    }

    private <T> Optional<T> inherited(Setting setting, String subject, Function<Fields, Optional<T>> field) {
        return Stream.of(subject, Setting.GLOBAL)
                .flatMap(owner -> subjects.setting(setting, owner).map(Fields::new).flatMap(field).stream())
                .findFirst();
    }

    private static Level levelNamed(String name) {
        return constant(Level.values(), name, Code.INVALID_LEVEL, "compatibility");
    }

    private static Mode modeNamed(String name) {
        return constant(Mode.values(), name, Code.INVALID_MODE, MODE);
    }

    private static <E extends Enum<E>> E constant(E[] all, String name, Code error, String field) {
        return Stream.of(all)
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() ->
                        new RegistryException(error, field + ": " + name + " (expected: one of " + List.of(all) + ")"));
    }

    private boolean inherits(Setting setting, String subject) {
        return !subject.equals(Setting.GLOBAL)
                && subjects.setting(setting, subject).isEmpty();
    }

    Outcome showConfig(Call call) {
        if (inherits(Setting.CONFIG, call.subject()) && !call.request().flag("defaultToGlobal")) {
            throw new RegistryException(
                    Code.NO_OWN_LEVEL, owner(call.subject()) + " does not have subject-level compatibility configured");
        }
        return Outcome.of(config(call.subject()));
    }

    private JsonObject config(String subject) {
        JsonObject json = new JsonObject();
        json.addProperty(LEVEL, level(subject).name());
        inherited(Setting.CONFIG, subject, fields -> fields.flag(NORMALIZE))
                .ifPresent(isOn -> json.addProperty(NORMALIZE, isOn));
        return json;
    }

    Outcome setConfig(Call call) {
        Fields asked = call.request().fields();
        for (Map.Entry<String, JsonElement> field : asked.essence().entrySet()) {
            if (LACKED_CONFIGS.contains(field.getKey())
                    && !field.getValue().toString().equals("false")) {
                throw RegistryException.lacks("the config " + field.getKey());
            }
        }
        Optional<Level> level = asked.text("compatibility").map(Settings::levelNamed);
        if (level.isEmpty() && asked.flag(NORMALIZE).isEmpty()) {
            throw new RegistryException(
                    Code.INVALID_LEVEL, "The request sets nothing (expected: compatibility or normalize)");
        }
        requireWritable(call.subject());
        JsonObject stored = subjects.setting(Setting.CONFIG, call.subject()).orElseGet(JsonObject::new);
        level.ifPresent(given -> stored.addProperty(LEVEL, given.name()));
        asked.flag(NORMALIZE).ifPresent(isOn -> stored.addProperty(NORMALIZE, isOn));
        return Outcome.after(
                List.of(new Change.Configure(Setting.CONFIG, call.subject(), Optional.of(stored))), asked.essence());
    }

    Outcome deleteConfig(Call call) {
        requireWritable(call.subject());
        return delete(Setting.CONFIG, call.subject(), config(call.subject()));
    }

    Outcome showMode(Call call) {
        if (inherits(Setting.MODE, call.subject()) && !call.request().flag("defaultToGlobal")) {
            throw new RegistryException(
                    Code.NO_OWN_MODE, owner(call.subject()) + " does not have subject-level mode configured");
        }
        return Outcome.of(Map.of(MODE, mode(call.subject()).name()));
    }

    Outcome setMode(Call call) {
        String subject = call.subject();
        Mode mode = modeNamed(call.request().fields().text(MODE).orElse("null"));
        Stream<String> affected = subject.equals(Setting.GLOBAL) ? subjects.names() : Stream.of(subject);
        if (mode == Mode.IMPORT
                && mode(subject) != Mode.IMPORT
                && !call.request().flag("force")
                && affected.anyMatch(name -> !subjects.versions(name, false).isEmpty())) {
            throw new RegistryException(
                    Code.NOT_PERMITTED,
                    owner(subject) + " has schemas already (expected: no schemas before an import, or force=true)");
        }
        JsonObject json = new JsonObject();
        json.addProperty(MODE, mode.name());
        return Outcome.after(List.of(new Change.Configure(Setting.MODE, subject, Optional.of(json))), json);
    }

    Outcome deleteMode(Call call) {
        return delete(
                Setting.MODE, call.subject(), Map.of(MODE, mode(call.subject()).name()));
    }

    private Outcome delete(Setting setting, String subject, Object old) {
        if (inherits(setting, subject)) {
            throw Versions.noSubject(subject);
        }
        return Outcome.after(List.of(new Change.Configure(setting, subject, Optional.empty())), old);
    }
}
