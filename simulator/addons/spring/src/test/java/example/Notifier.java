package example;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** A web application that stores notes asynchronously, and mails them on a schedule. Its table comes from schema.sql. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableAsync
@EnableScheduling
@Import({Notifier.Notes.class, Notifier.NoteController.class})
class Notifier {
    interface Mailer {
        void send(String note);
    }

    static class Notes {
        private final JdbcTemplate jdbc;
        private final Mailer mailer;

        Notes(JdbcTemplate jdbc, Mailer mailer) {
            this.jdbc = jdbc;
            this.mailer = mailer;
        }

        @Async
        public void store(String note) {
            jdbc.update("insert into note values (?) on conflict do nothing", note);
        }

        @Scheduled(cron = "*/5 * * * * *")
        public void mail() {
            for (String note : jdbc.queryForList("select text from note order by text", String.class)) {
                mailer.send(note);
                jdbc.update("delete from note where text = ?", note);
            }
        }
    }

    @RestController
    static class NoteController {
        private final Notes notes;

        NoteController(Notes notes) {
            this.notes = notes;
        }

        @PostMapping("/notes/{note}")
        void post(@PathVariable String note) {
            notes.store(note);
        }
    }
}
