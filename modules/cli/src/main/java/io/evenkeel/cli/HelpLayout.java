package io.evenkeel.cli;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The layout of {@code --help}: commands are listed in groups, and examples are printed without line wrapping. */
final class HelpLayout {

    private HelpLayout() {}

    static CommandLine of(CommandLine commands) {
        var sections = new HashMap<>(commands.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_FOOTER, HelpLayout::footer);
        commands.setHelpSectionMap(sections);
        var grouped = new HashMap<>(sections);
        grouped.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        grouped.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpLayout::groups);
        commands.getCommandSpec().usageMessage().sectionMap(grouped);
        return commands;
    }

    /** Returns the examples of a command, which are the lines of its footer. */
    static List<String> examples(CommandSpec command) {
        return Arrays.stream(command.usageMessage().footer()).flatMap(String::lines).toList();
    }

    private static String footer(Help help) {
        var text = new StringBuilder("%nExamples:%n".formatted());
        examples(help.commandSpec()).forEach(line -> text.append("  %s%n".formatted(line)));
        return text.toString();
    }

    private static String groups(Help help) {
        var text = new StringBuilder();
        for (var group : CommandGroup.values()) {
            var table = Help.TextTable.forColumns(help.colorScheme(), new Column(20, 2, Overflow.SPAN),
                    new Column(help.commandSpec().usageMessage().width() - 20, 0, Overflow.WRAP));
            group.commands()
                    .forEach(name -> table.addRowValues(name,
                            Objects.requireNonNull(help.subcommands().get(name))
                                    .commandSpec()
                                    .usageMessage()
                                    .header()[0]));
            if (group == CommandGroup.TRY) {
                // The start script implements "lab", because the lab is not part of a release.
                table.addRowValues("lab", "Start a local test installation (source checkout only)");
            }
            text.append("%n%s:%n%s".formatted(group.title(), table));
        }
        return text.toString();
    }
}
