package com.example.vouchers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.retry.support.RetryTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Issues a voucher for each job of a Redis list, and notes the job in a history. Its bug: if that note fails, the
 * finished job counts as failed and runs again.
 *
 * @see <a href="https://github.com/ilyakatz/resque-history/issues/13">The report</a>
 */
@SpringBootApplication
@EnableScheduling
class VoucherJobs {

    private static final Logger LOG = LoggerFactory.getLogger(VoucherJobs.class);
    private static final RetryTemplate RETRY = RetryTemplate.builder()
            .withTimeout(Duration.ofMinutes(1))
            .fixedBackoff(500)
            .build();

    private final StringRedisTemplate redis;
    private final JdbcTemplate database;
    private final boolean corrected;

    VoucherJobs(StringRedisTemplate redis, JdbcTemplate database, @Value("${corrected:false}") boolean corrected) {
        this.redis = redis;
        this.database = database;
        this.corrected = corrected;
    }

    /** A job that fails stays in the list, so the next round tries it again. */
    @Scheduled(fixedDelay = 200)
    void runNextJob() {
        String customer = redis.opsForList().index("jobs", 0);
        if (customer != null) {
            issueVoucher(customer);
            noteInHistory(customer);
            RETRY.execute(_ -> redis.opsForList().remove("jobs", 0, customer));
        }
    }

    private void issueVoucher(String customer) {
        UUID code = corrected ? UUID.nameUUIDFromBytes(customer.getBytes(UTF_8)) : UUID.randomUUID();
        RETRY.execute(
                _ -> database.update("insert into vouchers values (?, ?) on conflict do nothing", code, customer));
    }

    private void noteInHistory(String customer) {
        try {
            redis.opsForList().leftPush("history", customer);
        } catch (DataAccessException failure) {
            if (!corrected) {
                throw failure;
            }
            LOG.warn("The history may lack the job of {}", customer, failure);
        }
    }
}
