package io.embeddedcluster.internal.zookeeper.wire;

import org.jspecify.annotations.Nullable;

/** The operation of a request: the {@code type} in its header. */
public enum OpCode {
    /** Creates a znode. */
    CREATE(1),
    /** Deletes a znode. */
    DELETE(2),
    /** Reads the stat of a znode, if the znode exists. */
    EXISTS(3),
    /** Reads the data of a znode. */
    GET_DATA(4),
    /** Replaces the data of a znode. */
    SET_DATA(5),
    /** Reads the ACL of a znode. */
    GET_ACL(6),
    /** Replaces the ACL of a znode. */
    SET_ACL(7),
    /** Lists the children of a znode. */
    GET_CHILDREN(8),
    /** Waits until the client's server has applied everything that was committed before. */
    SYNC(9),
    /** Keeps the session alive. */
    PING(11),
    /** Lists the children of a znode, and reads its stat. */
    GET_CHILDREN2(12),
    /** Checks the version of a znode as a part of a {@code MULTI} request, which fails if the version differs. */
    CHECK(13),
    /** Carries out several writes atomically: either all succeed, or none. */
    MULTI(14),
    /** Creates a znode, and reads its stat. */
    CREATE2(15),
    /** Changes the members of the ensemble. */
    RECONFIG(16),
    /** Checks whether the client has watches of a type on a znode. */
    CHECK_WATCHES(17),
    /** Removes watches. */
    REMOVE_WATCHES(18),
    /** Creates a container znode, which the server deletes after its last child has been deleted. */
    CREATE_CONTAINER(19),
    /** Deletes a container znode or a znode with a TTL; only servers may send this request. */
    DELETE_CONTAINER(20),
    /** Creates a TTL node, which is deleted if it has no children and was not changed for its TTL. */
    CREATE_TTL(21),
    /** Carries out several reads. */
    MULTI_READ(22),
    /** Logs in by another scheme than SASL. */
    AUTH(100),
    /** Sets the client's watches again after it has connected to another server. */
    SET_WATCHES(101),
    /** Sends one step of a SASL login. */
    SASL(102),
    /** Lists the ephemeral znodes of the session. */
    GET_EPHEMERALS(103),
    /** Counts the descendants of a znode. */
    GET_ALL_CHILDREN_NUMBER(104),
    /** Sets the client's watches again, including persistent ones. */
    SET_WATCHES2(105),
    /** Sets a persistent watch. */
    ADD_WATCH(106),
    /** Lists the identities that the client has proved. */
    WHO_AM_I(107),
    /** Creates a session when a client connects. */
    CREATE_SESSION(-10),
    /** Closes the session. */
    CLOSE_SESSION(-11),
    /** The result of a failed part in a multi, which is not an operation. */
    ERROR(-1);

    private final int code;

    OpCode(int code) {
        this.code = code;
    }

    /** {@return the number on the wire} */
    public int code() {
        return code;
    }

    /** {@return the operation with that number, or null if it is unknown} */
    public static @Nullable OpCode of(int code) {
        for (OpCode op : values()) {
            if (op.code == code) {
                return op;
            }
        }
        return null;
    }
}
