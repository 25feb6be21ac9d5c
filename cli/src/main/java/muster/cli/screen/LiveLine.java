package muster.cli.screen;

import java.io.PrintStream;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A line at the bottom of a terminal that is redrawn every 100 ms. Thread-safe. */
public final class LiveLine implements AutoCloseable {

    private static final Duration PERIOD = Duration.ofMillis(100);

    private final PrintStream terminal;
    private final int columns;
    private final @Nullable Thread painter;
    private @Nullable Supplier<String> textSource;

    /**
     * @param terminal the stream to print on
     * @param live false if the stream is not a terminal; then only {@link #println} prints anything
     * @param columns the width of the terminal
     */
    public LiveLine(PrintStream terminal, boolean live, int columns) {
        this.terminal = terminal;
        this.columns = columns;
        this.painter = live ? Thread.ofPlatform().daemon().name("live-line").start(this::paint) : null;
    }

    /** Sets the text of the line; null to remove it. */
    public synchronized void set(@Nullable Supplier<String> supplier) {
        textSource = supplier;
        if (supplier == null) {
            erase();
        }
    }

    /** Prints a permanent line above the live one. */
    public synchronized void println(String line) {
        erase();
        terminal.println(line);
        terminal.flush();
    }

    @Override
    public void close() {
        if (painter != null) {
            painter.interrupt();
        }
        set(null);
    }

    private void paint() {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                repaint();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void repaint() {
        Supplier<String> supplier = textSource;
        if (supplier == null || painter == null || painter.isInterrupted()) {
            return;
        }
        String line = supplier.get();
        while (AsciiText.width(line) >= columns) {
            line = line.substring(0, line.length() - 1);
        }
        terminal.print(TerminalCode.ERASE_LINE + line);
        terminal.flush();
    }

    private void erase() {
        if (painter != null) {
            terminal.print(TerminalCode.ERASE_LINE);
            terminal.flush();
        }
    }
}
