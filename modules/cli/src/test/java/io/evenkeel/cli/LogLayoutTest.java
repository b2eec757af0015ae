package io.evenkeel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;

class LogLayoutTest {

    private static final String START = "1970-01-01T00:00:00.000Z INFO  Endpoints                    ";

    /** Formats with the logback.xml that every process has. */
    private static String logged(String message, Object reason, Throwable cause) throws JoranException {
        var context = new LoggerContext();
        var configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(LogLayout.class.getResource("/logback.xml"));
        var event = new LoggingEvent("", context.getLogger("io.evenkeel.Endpoints"), Level.INFO, message, cause, null);
        event.setInstant(Instant.EPOCH);
        event.addKeyValuePair(new KeyValuePair("reason", reason));
        var appender = (OutputStreamAppender<ILoggingEvent>) context.getLogger("ROOT").getAppender("STDERR");
        return new String(appender.getEncoder().encode(event), StandardCharsets.UTF_8);
    }

    @Test
    void aValueCannotAddAField() throws JoranException {
        assertThat(logged("silence set", "x\" by=\"ann", null))
                .isEqualTo(START + "silence set reason=\"x\\\" by=\\\"ann\"\n");
        assertThat(logged("silence set", "x\\", null)).isEqualTo(START + "silence set reason=\"x\\\\\"\n");
    }

    @Test
    void noTextCanAddALineOrControlTheTerminal() throws JoranException {
        String forged = "x\r\n" + START + "hold set by=\"ann\"\033[2J\u009b\u2028\u202e";

        var lines = logged(forged, forged, new IllegalStateException(forged)).lines().toList();

        assertThat(lines.subList(1, lines.size())).isNotEmpty().allMatch(line -> line.startsWith("\t"));
        assertThat(lines).allMatch(line -> line.matches("\t?[ -~]*") && !line.contains("by=\""));
    }
}
