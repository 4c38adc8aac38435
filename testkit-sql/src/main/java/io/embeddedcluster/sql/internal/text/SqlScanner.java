package io.embeddedcluster.sql.internal.text;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.sql.internal.text.Tokenizer.Token;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Cuts a text into statements. It is no parser, so it takes any syntax of the server, and never fails. */
public record SqlScanner(boolean isMySql, boolean hasBackslashEscapes) {

    /**
     * The number of tokens (words and symbols) that the testkit's proxy reads of one statement, to learn its verb, its table and its
     * locks. The proxy ignores later tokens, but the database still gets the whole statement.
     */
    @Limit("SQL links")
    private static final int MOST_TOKENS = 20_000;

    /** {@return the statements in the remaining bytes, with their indexes in the buffer} */
    public List<SqlStatement> scan(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        Tokenizer tokenizer = new Tokenizer(new String(copy, StandardCharsets.ISO_8859_1), this);
        List<SqlStatement> statements = new ArrayList<>();
        for (Token first = tokenizer.next(); first != null; first = tokenizer.next()) {
            if (!first.key().equals(";")) {
                statements.add(new StatementWords(untilSemicolon(first, tokenizer), isMySql)
                        .read()
                        .at(bytes.position() + first.index()));
            }
        }
        return statements;
    }

    /** The body of a routine has semicolons of its own, so it takes the rest of the text. */
    private static List<Token> untilSemicolon(Token first, Tokenizer tokenizer) {
        List<Token> tokens = new ArrayList<>();
        boolean hasBody = false;
        int depth = 0;
        for (Token token = first;
                token != null && (hasBody || depth > 0 || !token.key().equals(";"));
                token = tokenizer.next()) {
            switch (token.key()) {
                case "(" -> depth++;
                case ")" -> depth--;
                case "BEGIN" -> hasBody |= first.key().equals("CREATE");
                case "ATOMIC" -> hasBody |= first.key().equals("BEGIN");
                default -> {}
            }
            if (tokens.size() < MOST_TOKENS) {
                tokens.add(token);
            }
        }
        return tokens;
    }
}
