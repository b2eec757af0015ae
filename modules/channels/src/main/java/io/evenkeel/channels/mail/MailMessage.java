package io.evenkeel.channels.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.channels.content.Content;
import io.evenkeel.channels.content.PlainText;
import io.evenkeel.channels.content.ShortIds;
import io.evenkeel.channels.content.TextLimits;
import io.evenkeel.core.notification.Notification;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * A plain text mail. The Message-ID is derived from the id of the notification, so a redelivery is the same mail. All
 * mails of an incident refer to the first one, so that mail clients show one thread (RFC 5322, section 3.6.4). Header
 * values are one line each, so no text can add a header.
 */
final class MailMessage extends MimeMessage {

    private static final int MAX_SUBJECT = 200;
    private static final int ID_DIGITS = 40;
    private static final int MAX_TEXT_BYTES = 256 * 1024;

    /** RFC 5322, section 3.3, in UTC. The library would use the time zone of the host. */
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE, d MMM yyyy HH:mm:ss '+0000'", Locale.ENGLISH).withZone(ZoneOffset.UTC);

    private final String id;

    private MailMessage(Session session, String id) {
        super(session);
        this.id = id;
    }

    static MailMessage of(Session session, MailSettings settings, Notification notification) throws MessagingException {
        String domain = settings.domain();
        var message = new MailMessage(session, messageId(notification.id(), domain));
        message.setFrom(MailSettings.address("from", settings.from()));
        for (String to : settings.to()) {
            message.addRecipient(Message.RecipientType.TO, MailSettings.address("to", to));
        }
        var content = Content.of(notification);
        message.setSubject(TextLimits.cut(TextLimits.oneLine(content.headline()), MAX_SUBJECT), UTF_8.name());
        message.setHeader("Date", DATE.format(notification.at()));
        // Prevents automatic replies (RFC 3834).
        message.setHeader("Auto-Submitted", "auto-generated");
        message.setHeader("X-Evenkeel-Incident",
                TextLimits.cut(TextLimits.ascii(notification.incident()), MAX_SUBJECT));
        message.setHeader("X-Evenkeel-Kind", notification.kind().name());
        message.setHeader("X-Evenkeel-Severity", notification.severity().label());
        if (notification.sequence() > 1) {
            String first = messageId(notification.incident() + "#1", domain);
            message.setHeader("In-Reply-To", first);
            message.setHeader("References", first);
        }
        message.setText(TextLimits.fitting(PlainText.of(content), MAX_TEXT_BYTES), UTF_8.name());
        message.saveChanges();
        return message;
    }

    /** Otherwise the library generates one. */
    @Override
    protected void updateMessageID() throws MessagingException {
        setHeader("Message-ID", id);
    }

    private static String messageId(String notificationId, String domain) {
        return "<evenkeel." + ShortIds.of(notificationId).substring(0, ID_DIGITS) + "@" + domain + ">";
    }

    InternetAddress[] recipients(MailSettings settings) {
        return settings.to().stream().map(to -> MailSettings.address("to", to)).toArray(InternetAddress[]::new);
    }
}
