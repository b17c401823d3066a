package io.tidemark.chaos.internal.proxy.service;

import io.tidemark.chaos.internal.proxy.sql.Dialect;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Finds the ends of the answers of MySQL and MariaDB, and makes their errors. */
final class MySqlAnswers {
    private static final int OK = 0;
    private static final int LOCAL_FILE = 0xfb;
    private static final int EOF = 0xfe;
    private static final int ERROR = 0xff;
    private static final int PROGRESS = 0xffff;
    private static final int LOCK_WAIT_TIMEOUT = 1205;
    private static final int DEADLOCK = 1213;
    private static final int IN_TRANSACTION = 1;
    private static final int AUTO_COMMIT = 2;
    private static final int MORE_RESULTS = 8;
    private static final int CURSOR_EXISTS = 0x40;
    private static final int NO_BACKSLASH_ESCAPES = 0x200;

    /** True if a packet marks the end of the definitions of columns. */
    volatile boolean hasEofPackets;

    /** True while the client sends the file that the server has asked for. */
    volatile boolean awaitsFile;

    private final MySqlPackets packets;
    private volatile Dialect dialect = Dialect.MYSQL;
    private volatile int lastStatus;
    private volatile boolean hasChanges;

    MySqlAnswers(Wire answers) {
        this.packets = new MySqlPackets(answers);
    }

    Dialect dialect() {
        return dialect;
    }

    /** Returns true if switching auto-commit on would commit a change. */
    boolean hasChangesToCommit() {
        return hasChanges && (lastStatus & AUTO_COMMIT) == 0;
    }

    void passOne() throws IOException {
        packets.pass();
    }

    void passLogin() throws IOException {
        while (packets.type() != OK && packets.type() != ERROR) {
            packets.pass();
        }
        readStatus();
        packets.pass();
    }

    void passPrepared(MySqlStatement statement, Recent<Integer, MySqlStatement> prepared) throws IOException {
        int count = 1;
        if (packets.type() == OK) {
            ByteBuffer payload = packets.payload();
            statement.parameters = payload.getChar(7);
            prepared.put(payload.getInt(1), statement);
            count += packetsFor(payload.getChar(5)) + packetsFor(statement.parameters);
        }
        for (int i = 0; i < count; i++) {
            packets.pass();
        }
    }

    private int packetsFor(int definitions) {
        return definitions > 0 && hasEofPackets ? definitions + 1 : definitions;
    }

    void passRows() throws IOException {
        passUntilEnd();
        packets.pass();
    }

    /** The work is done at the last packet of the last result. */
    void passResults(Call call, boolean isChange) throws IOException {
        boolean isOk = packets.type() == OK;
        long rows = isOk ? MySqlPackets.number(packets.payload().position(1)) : isError() ? 0 : Witness.UNCOUNTED;
        while (!reachesLastPacket()) {
            rows = Witness.UNCOUNTED;
            packets.pass();
        }
        call.onDone(rows);
        if (isOk && rows == 0) {
            call.onNoRows();
        }
        if (isChange && (lastStatus & IN_TRANSACTION) != 0) {
            hasChanges = true;
        }
        call.onAnswer();
        packets.pass();
    }

    private boolean reachesLastPacket() throws IOException {
        int type = packets.type();
        if (type == LOCAL_FILE) {
            awaitsFile = true;
            return false;
        } else if (type == ERROR) {
            return isError();
        } else if (type != OK) {
            passUntilEnd();
            if (hasEofPackets && !isError() && (readStatus() & CURSOR_EXISTS) == 0) {
                packets.pass();
                passUntilEnd();
            }
        }
        return (readStatus() & MORE_RESULTS) == 0;
    }

    private void passUntilEnd() throws IOException {
        while (packets.length() == MySqlPackets.FULL || (packets.type() != EOF && !isError())) {
            packets.pass();
        }
    }

    private boolean isError() throws IOException {
        return packets.type() == ERROR && packets.payload().getChar(1) != PROGRESS;
    }

    /** A deadlock says that no transaction is left. After a lock wait timeout, the transaction goes on. */
    void replaceByError(int sequence) throws IOException {
        boolean isOpen = isError() || (readStatus() & IN_TRANSACTION) != 0;
        int code = isOpen ? LOCK_WAIT_TIMEOUT : DEADLOCK;
        String codeBytes = new String(new char[] {(char) (code & 0xff), (char) (code >> 8)});
        packets.drop();
        packets.write(sequence, ERROR, codeBytes + (isOpen ? "#HY000" : "#40001") + ServiceRequest.ERROR_TEXT);
    }

    private int readStatus() throws IOException {
        if (isError()) {
            return 0;
        }
        ByteBuffer payload = packets.payload();
        if ((payload.get() & 0xff) == EOF && hasEofPackets) {
            return note(payload.getChar(3));
        }
        MySqlPackets.number(payload); // affected rows
        MySqlPackets.number(payload); // the last id
        int status = payload.getChar();
        dialect = (status & NO_BACKSLASH_ESCAPES) == 0 ? Dialect.MYSQL : Dialect.MYSQL_WITHOUT_ESCAPES;
        return note(status);
    }

    private int note(int status) {
        lastStatus = status;
        if ((status & IN_TRANSACTION) == 0) {
            hasChanges = false;
        }
        return status;
    }
}
