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

/** How {@code --help} looks: commands in groups, and examples as they are typed. */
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

    /** The lines of the footer: each is a command that can be typed. */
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
            var table = Help.TextTable.forColumns(help.colorScheme(), new Column(17, 2, Overflow.SPAN),
                    new Column(help.commandSpec().usageMessage().width() - 17, 0, Overflow.WRAP));
            group.commands()
                    .forEach(name -> table.addRowValues(name,
                            Objects.requireNonNull(help.subcommands().get(name))
                                    .commandSpec()
                                    .usageMessage()
                                    .header()[0]));
            if (group == CommandGroup.TRY) {
                // The start script runs it, because the product does not contain it.
                table.addRowValues("lab", "Start a whole installation (only in a source checkout)");
            }
            text.append("%n%s:%n%s".formatted(group.title(), table));
        }
        return text.toString();
    }
}
