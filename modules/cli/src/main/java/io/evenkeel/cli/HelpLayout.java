package io.evenkeel.cli;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The layout of the help. {@code evenkeel --help} lists the main commands, and {@code evenkeel --help-all} lists all
 * commands in groups. Examples are printed without line wrapping.
 */
final class HelpLayout {

    private HelpLayout() {}

    static CommandLine of(CommandLine commands) {
        var sections = new HashMap<>(commands.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_FOOTER, HelpLayout::footer);
        commands.setHelpSectionMap(sections);
        setCommandList(commands, HelpLayout::mainCommands);
        return commands;
    }

    /** Makes the help of the root command list all commands. */
    static void listAllCommands(CommandLine root) {
        setCommandList(root, HelpLayout::groups);
    }

    private static void setCommandList(CommandLine root, IHelpSectionRenderer list) {
        var sections = new HashMap<>(root.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, list);
        root.getCommandSpec().usageMessage().sectionMap(sections);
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

    private static String mainCommands(Help help) {
        return "%nMain commands:%n%s%nTo list all commands: evenkeel --help-all%n"
                .formatted(table(help, CommandGroup.MAIN));
    }

    private static String groups(Help help) {
        var text = new StringBuilder();
        for (var group : CommandGroup.values()) {
            var table = table(help, group.commands());
            if (group == CommandGroup.TRY) {
                // The start script implements "lab", because the lab is not part of a release.
                table.addRowValues("lab", "Start a local test installation (source checkout only)");
            }
            text.append("%n%s:%n%s".formatted(group.title(), table));
        }
        return text.toString();
    }

    private static Help.TextTable table(Help help, List<String> names) {
        var table = Help.TextTable.forColumns(help.colorScheme(), new Column(20, 2, Overflow.SPAN),
                new Column(help.commandSpec().usageMessage().width() - 20, 0, Overflow.WRAP));
        for (String name : names) {
            var command = Objects.requireNonNull(help.subcommands().get(name)).commandSpec();
            table.addRowValues(name, command.usageMessage().header()[0]);
        }
        return table;
    }
}
