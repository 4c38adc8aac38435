package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Estimates how many different elements were added, with little memory. Redis keeps it as a string, which clients can read and write.
 *
 * <p>Each of 16,384 registers has the length of the longest run of zeros that a hash had, plus one. The string has a header of 16 bytes with the
 * last estimate. After it, few elements are written as runs of equal registers, and many elements as 6 bits for each register.
 */
public final class HyperLogLog {

    private static final int REGISTERS = 1 << 14;
    private static final int REGISTER_BITS = 6;
    private static final int HIGHEST_VALUE = (1 << REGISTER_BITS) - 1;
    /** The bits of a hash that do not select the register. */
    private static final int COUNTED_BITS = 50;

    private static final Bytes MAGIC = Bytes.of("HYLL");
    private static final int HEADER_BYTES = 16;
    private static final int FORM_INDEX = 4;
    private static final int ESTIMATE_INDEX = 8;
    private static final int DENSE = 0;
    private static final int SPARSE = 1;
    private static final int DENSE_BYTES = HEADER_BYTES + REGISTERS * REGISTER_BITS / Byte.SIZE;
    /** The default of {@code hll-sparse-max-bytes}. */
    private static final int MOST_SPARSE_BYTES = 3000;

    private final byte[] registers = new byte[REGISTERS];
    /** The same registers as runs; null if the string has 6 bits for each register. */
    private @Nullable SparseRegisters runs = new SparseRegisters(REGISTERS);
    /** The last estimate; negative if a register has changed since then. */
    private long estimate = Long.MIN_VALUE;

    /** {@return what a string contains; empty if it is not a HyperLogLog} */
    public static Optional<HyperLogLog> parse(Bytes bytes) {
        if (bytes.length() < HEADER_BYTES
                || !bytes.slice(0, FORM_INDEX).equals(MAGIC)
                || bytes.at(FORM_INDEX) > SPARSE
                || (bytes.at(FORM_INDEX) == DENSE && bytes.length() != DENSE_BYTES)) {
            return Optional.empty();
        }
        HyperLogLog parsed = new HyperLogLog();
        parsed.estimate = bytes.toBuffer().order(ByteOrder.LITTLE_ENDIAN).getLong(ESTIMATE_INDEX);
        if (bytes.at(FORM_INDEX) == DENSE) {
            parsed.readDense(bytes);
            parsed.runs = null;
        } else {
            parsed.runs = new SparseRegisters(bytes.slice(HEADER_BYTES, bytes.length()));
            if (!parsed.runs.copyTo(parsed.registers)) {
                throw new IllegalArgumentException("the runs do not have " + REGISTERS + " registers");
            }
        }
        return Optional.of(parsed);
    }

    /** {@return a string without the last estimate, which {@code PFCOUNT} also changes on a replica; any other string as it is} */
    public static Bytes withoutEstimate(Bytes string) {
        if (string.length() < HEADER_BYTES || !string.slice(0, FORM_INDEX).equals(MAGIC)) {
            return string;
        }
        return Bytes.wrap(
                ByteBuffer.wrap(string.toArray()).putLong(ESTIMATE_INDEX, 0).array());
    }

    private void readDense(Bytes bytes) {
        for (int i = 0; i < REGISTERS; i++) {
            int bit = i * REGISTER_BITS;
            int index = HEADER_BYTES + bit / Byte.SIZE;
            int two = bytes.at(index) | (index + 1 < DENSE_BYTES ? bytes.at(index + 1) << Byte.SIZE : 0);
            registers[i] = (byte) (two >> (bit % Byte.SIZE) & HIGHEST_VALUE);
        }
    }

    /** {@return the string} */
    public Bytes toBytes() {
        byte[] content = runs == null ? dense() : runs.toArray();
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + content.length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.put(MAGIC.toBuffer()).put((byte) (runs == null ? DENSE : SPARSE));
        bytes.putLong(ESTIMATE_INDEX, estimate);
        bytes.position(HEADER_BYTES).put(content);
        return Bytes.wrap(bytes.array());
    }

    private byte[] dense() {
        byte[] content = new byte[DENSE_BYTES - HEADER_BYTES];
        for (int i = 0; i < REGISTERS; i++) {
            int bit = i * REGISTER_BITS;
            int two = registers[i] << (bit % Byte.SIZE);
            content[bit / Byte.SIZE] |= (byte) two;
            if (two > 0xff) {
                content[bit / Byte.SIZE + 1] |= (byte) (two >> Byte.SIZE);
            }
        }
        return content;
    }

    /** Adds an element, and returns whether a register has changed. */
    public boolean add(Bytes element) {
        long hash = MurmurHash.of(element);
        long counted = hash >>> (Long.SIZE - COUNTED_BITS);
        int zeros = counted == 0 ? COUNTED_BITS : Long.numberOfTrailingZeros(counted);
        return raise((int) (hash & (REGISTERS - 1)), zeros + 1);
    }

    private boolean raise(int register, int value) {
        if (registers[register] >= value) {
            return false;
        }
        registers[register] = (byte) value;
        if (runs != null
                && (value > SparseRegisters.HIGHEST_VALUE
                        || !runs.raise(register, value, MOST_SPARSE_BYTES - HEADER_BYTES))) {
            runs = null;
        }
        forgetEstimate();
        return true;
    }

    /** {@return an empty value that keeps no runs} It collects other values much faster. */
    public static HyperLogLog withoutRuns() {
        HyperLogLog empty = new HyperLogLog();
        empty.runs = null;
        return empty;
    }

    /** Adds all elements of another one. */
    public void addAll(HyperLogLog other) {
        if (other.runs == null) {
            runs = null;
        }
        for (int i = 0; i < REGISTERS; i++) {
            raise(i, other.registers[i]);
        }
    }

    /** Lets the next {@link #count} calculate the estimate again. */
    public void forgetEstimate() {
        // A real server only sets the highest bit, so the old estimate can still be read.
        estimate |= Long.MIN_VALUE;
    }

    /** {@return the estimate that is stored; empty if it is too old} */
    public OptionalLong storedCount() {
        return estimate < 0 ? OptionalLong.empty() : OptionalLong.of(estimate);
    }

    /**
     * Estimates how many different elements were added, and stores the estimate.
     *
     * @see <a href="https://arxiv.org/abs/1702.01284">Ertl: New cardinality estimation algorithms for HyperLogLog sketches</a>, algorithm 6
     */
    public long count() {
        int[] registersOfValue = new int[COUNTED_BITS + 2];
        for (byte register : registers) {
            registersOfValue[register]++;
        }
        double all = REGISTERS;
        double sum = all * tau((all - registersOfValue[COUNTED_BITS + 1]) / all);
        for (int value = COUNTED_BITS; value >= 1; value--) {
            sum = (sum + registersOfValue[value]) / 2;
        }
        sum += all * sigma(registersOfValue[0] / all);
        estimate = Math.round(all * all / (2 * Math.log(2)) / sum);
        return estimate;
    }

    /** Corrects the estimate for registers that no element has reached. */
    private static double sigma(double share) {
        if (share == 1) {
            return Double.POSITIVE_INFINITY;
        }
        double power = share;
        double factor = 1;
        double sum = share;
        double last;
        do {
            last = sum;
            power *= power;
            sum += power * factor;
            factor *= 2;
        } while (sum != last);
        return sum;
    }

    /** Corrects the estimate for registers that have the greatest value. */
    private static double tau(double share) {
        if (share == 0 || share == 1) {
            return 0;
        }
        double root = share;
        double factor = 1;
        double sum = 1 - share;
        double last;
        do {
            last = sum;
            root = Math.sqrt(root);
            factor /= 2;
            sum -= (1 - root) * (1 - root) * factor;
        } while (sum != last);
        return sum / 3;
    }
}
