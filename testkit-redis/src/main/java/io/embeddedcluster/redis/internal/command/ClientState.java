package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.history.AcknowledgedWrite;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a server remembers of one connection. */
public final class ClientState {

    private final long id;
    private final String address;
    private @Nullable Connection connection;
    private int protocolVersion = 2;
    private int database;
    private String name = "";
    private String libraryName = "";
    private String libraryVersion = "";
    private boolean isAuthenticated = true;
    private String user = "";
    private boolean isScript;
    private boolean isReplica;
    private Replies replies = Replies.ON;
    private long writtenOffset;
    private long writtenPosition;
    private @Nullable AcknowledgedWrite write;
    private boolean isEnding;
    private boolean isAsking;
    private boolean isReadOnly;
    private boolean isTouching = true;
    private long connectedMillis;
    private long lastCommandMillis;
    private String lastCommand = "NULL";
    private @Nullable Transaction transaction;

    /**
     * Makes the state of a new connection.
     *
     * @param id of the connection, which no other connection of this server has had
     * @param address of the client, as {@code host:port}
     */
    public ClientState(long id, String address) {
        this.id = id;
        this.address = address;
    }

    public long id() {
        return id;
    }

    public String address() {
        return address;
    }

    /** Sets the connection that carries messages to the client. */
    public void connect(Connection opened, long nowMillis) {
        connection = opened;
        connectedMillis = nowMillis;
        lastCommandMillis = nowMillis;
    }

    /** {@return the connection; empty for a program inside the server} */
    public Optional<Connection> connection() {
        return Optional.ofNullable(connection);
    }

    public int protocolVersion() {
        return protocolVersion;
    }

    public void setProtocolVersion(int version) {
        protocolVersion = version;
    }

    /** {@return the index of the database that the client has selected} */
    public int database() {
        return database;
    }

    public void selectDatabase(int index) {
        database = index;
    }

    /** {@return the name that the client has given itself, or an empty text} */
    public String name() {
        return name;
    }

    public void setName(String name) {
        this.name = name;
    }

    /** {@return the name of the client's library, or an empty text} */
    public String libraryName() {
        return libraryName;
    }

    public void setLibraryName(String name) {
        libraryName = name;
    }

    /** {@return the version of the client's library, or an empty text} */
    public String libraryVersion() {
        return libraryVersion;
    }

    public void setLibraryVersion(String version) {
        libraryVersion = version;
    }

    /** {@return whether the client has given the password, or has connected when the server had none} */
    public boolean isAuthenticated() {
        return isAuthenticated;
    }

    /** {@return the name of the user; empty for the server itself} */
    public String user() {
        return user;
    }

    public void setUser(String name, boolean hasLoggedIn) {
        user = name;
        isAuthenticated = hasLoggedIn;
    }

    /** {@return the state with which a script of this client runs its commands} */
    public ClientState forScript() {
        ClientState script = new ClientState(id, address);
        script.database = database;
        script.isReadOnly = isReadOnly;
        script.user = user;
        script.isScript = true;
        return script;
    }

    public boolean isScript() {
        return isScript;
    }

    /** {@return whether the client is another server that copies this server} */
    public boolean isReplica() {
        return isReplica;
    }

    public void becomeReplica() {
        isReplica = true;
    }

    /** Begins anew, as a connection that has just been opened. Its library stays known. */
    public void reset() {
        protocolVersion = 2;
        database = 0;
        name = "";
        replies = Replies.ON;
        isAsking = false;
        isReadOnly = false;
        isTouching = true;
        transaction = null;
    }

    public void setReplies(Replies wanted) {
        replies = wanted;
    }

    /** {@return whether the client wants the reply to the command that has just run} */
    public boolean wantsReply() {
        boolean isWanted = replies == Replies.ON;
        if (replies == Replies.SKIP_THIS) {
            replies = Replies.SKIP_NEXT;
        } else if (replies == Replies.SKIP_NEXT) {
            replies = Replies.ON;
        }
        return isWanted;
    }

    /** The client has sent a command. */
    public void note(String command, long nowMillis) {
        lastCommand = command;
        lastCommandMillis = nowMillis;
    }

    /** The client has sent bytes, or has got a reply for which it had to wait. */
    public void noteActivity(long nowMillis) {
        lastCommandMillis = nowMillis;
    }

    public String lastCommand() {
        return lastCommand;
    }

    public long lastCommandMillis() {
        return lastCommandMillis;
    }

    public long connectedMillis() {
        return connectedMillis;
    }

    /** Sets the write of the present request. It counts as acknowledged when the reply leaves the server. */
    public void setWrite(AcknowledgedWrite newWrite) {
        write = newWrite;
    }

    /** {@return the write of the present request, and forgets it} */
    public Optional<AcknowledgedWrite> takeWrite() {
        Optional<AcknowledgedWrite> taken = Optional.ofNullable(write);
        write = null;
        return taken;
    }

    /** {@return the offset of replication after the last write of the client} */
    public long writtenOffset() {
        return writtenOffset;
    }

    public void setWrittenOffset(long offset) {
        writtenOffset = offset;
    }

    /** {@return how many groups of effects the server had kept for its disk after the last write of the client} */
    public long writtenPosition() {
        return writtenPosition;
    }

    public void setWrittenPosition(long position) {
        writtenPosition = position;
    }

    /** Closes the connection after the present reply. */
    public void end() {
        isEnding = true;
    }

    public boolean isEnding() {
        return isEnding;
    }

    /** {@return the transaction that the client has begun with {@code MULTI}} */
    public Optional<Transaction> transaction() {
        return Optional.ofNullable(transaction);
    }

    public void begin(Transaction begun) {
        transaction = begun;
    }

    public void endTransaction() {
        transaction = null;
    }

    /** {@return whether the client has just sent {@code ASKING}, so that its next command or transaction can use a slot that is still moving} */
    public boolean isAsking() {
        return isAsking;
    }

    public void setAsking(boolean isAsking) {
        this.isAsking = isAsking;
    }

    /** {@return whether the client has sent {@code READONLY}, so that a replica serves its reads} */
    public boolean isReadOnly() {
        return isReadOnly;
    }

    public void setReadOnly(boolean isReadOnly) {
        this.isReadOnly = isReadOnly;
    }

    /** {@return whether the commands of the client count as a use of their keys} */
    public boolean isTouching() {
        return isTouching;
    }

    public void setTouching(boolean isTouching) {
        this.isTouching = isTouching;
    }

    /** Which replies the client wants. */
    public enum Replies {
        ON,
        OFF,
        SKIP_THIS,
        SKIP_NEXT
    }

    /** What a server can do with a connection at any time. */
    public interface Connection {

        /** Sends a message that answers no request. */
        void send(Reply message);

        /** Sends the messages now that would follow the reply to the present request. */
        void sendHeldMessages();

        /** Closes the connection. */
        void close();

        /** {@return the address of the server that the client has connected to, as {@code host:port}} */
        String localAddress();

        /** {@return how many bytes of requests the server has not served yet} */
        long inputBytes();

        /** {@return how many bytes wait because the client does not read} */
        long outputBytes();

        /** {@return whether the client is a sentinel of the cluster} */
        boolean isOfSentinel();
    }
}
