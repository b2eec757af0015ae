package io.evenkeel.cli.serve;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.server.api.ApiProcess;
import io.evenkeel.server.process.ShutdownSignal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "serve", header = "Serve the dashboard and the HTTP API", description = """
        Address, tokens and TLS are set under 'api' in the configuration. By default, the dashboard is at \
        http://127.0.0.1:9467.""", footer = """
        evenkeel serve --config evenkeel.yaml
        curl -H @token.header http://127.0.0.1:9467/api/v1/alerts""")
public final class ServeCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Override
    public Integer call() throws InterruptedException {
        var read = config.readDistributed();
        try (var signal = new ShutdownSignal()) {
            ApiProcess.run(read, read.api(), config.file(), signal);
        }
        return 0;
    }
}
