import contracts.Counter;
import io.reactivex.subscribers.TestSubscriber;
import java.math.BigInteger;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Keys;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.methods.request.EthFilter;
import org.web3j.protocol.core.methods.response.EthSendTransaction;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.protocol.exceptions.TransactionException;
import org.web3j.protocol.http.HttpService;
import org.web3j.protocol.websocket.WebSocketService;
import org.web3j.tx.RawTransactionManager;
import org.web3j.tx.gas.ContractGasProvider;
import org.web3j.tx.gas.DefaultGasProvider;
import org.web3j.tx.gas.StaticGasProvider;
import org.web3j.tx.response.PollingTransactionReceiptProcessor;
import org.web3j.utils.Async;

/** Tests web3j and its generated wrapper against RPC_URL and WS_URL. Each test deploys a counter from a new account. */
public final class Web3jTest {
    private static final int SENDS = 50;
    private static final int EVENTS = 5;
    private static final int POLL_MS = 20;
    private static final int TIMEOUT_MS = 60_000;
    private static final BigInteger GAS_LIMIT = BigInteger.valueOf(1_000_000);
    private static final Web3j WEB3J =
            Web3j.build(new HttpService(System.getenv("RPC_URL")), POLL_MS, Async.defaultExecutorService());

    private final PollingTransactionReceiptProcessor receipts =
            new PollingTransactionReceiptProcessor(WEB3J, POLL_MS, TIMEOUT_MS / POLL_MS);
    private final RawTransactionManager manager;
    private final Counter counter;

    private interface Case {
        void run(Web3jTest test) throws Exception;
    }

    private Web3jTest() throws Exception {
        long chainId = WEB3J.ethChainId().send().getChainId().longValue();
        manager = new RawTransactionManager(WEB3J, Credentials.create(Keys.createEcKeyPair()), chainId, receipts);
        ContractGasProvider gas = System.getenv("CHAIN").equals("imported")
                ? new StaticGasProvider(BigInteger.ZERO, GAS_LIMIT) : new DefaultGasProvider();
        counter = Counter.deploy(WEB3J, manager, gas).send();
    }

    private static void equal(String name, Object actual, Object expected) {
        if (!expected.equals(actual)) {
            throw new AssertionError(name + " is " + actual + ", expected " + expected);
        }
    }

    private static List<Long> range(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }

    /** Waits until the subscriber has received {@code last}, and returns the values up to that one. */
    private static List<Long> valuesUntil(TestSubscriber<Long> subscriber, long last) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        while (!List.copyOf(subscriber.values()).contains(last) && System.nanoTime() < deadline) {
            subscriber.assertNoErrors();
            Thread.sleep(POLL_MS);
        }
        subscriber.dispose();
        return List.copyOf(subscriber.values()).stream().filter(value -> value <= last).toList();
    }

    private void consecutiveSends() throws Exception {
        String data = counter.add(BigInteger.ONE).encodeFunctionCall();
        String hash = null;
        for (long nonce = 1; nonce <= SENDS; nonce++) {
            EthSendTransaction sent =
                    manager.sendTransaction(BigInteger.ZERO, GAS_LIMIT, counter.getContractAddress(), data, BigInteger.ZERO);
            equal("the error", sent.hasError() ? sent.getError().getMessage() : "none", "none");
            hash = sent.getTransactionHash();
            var found = WEB3J.ethGetTransactionByHash(hash).send().getTransaction();
            equal("the nonce", found.map(transaction -> transaction.getNonce().longValue()).orElse(null), nonce);
        }
        receipts.waitForTransactionReceipt(hash);
        equal("the value", counter.value().send().intValue(), SENDS);
    }

    private void readsAfterReceipts() throws Exception {
        for (int value = 1; value <= EVENTS; value++) {
            TransactionReceipt receipt = counter.add(BigInteger.ONE).send();
            equal("the value", counter.value().send().intValue(), value);
            equal("the event's value", Counter.getCountedEvents(receipt).get(0).value.intValue(), value);
        }
    }

    private void logFlowable() throws Exception {
        var latest = DefaultBlockParameterName.LATEST;
        TestSubscriber<Long> values = WEB3J.ethLogFlowable(new EthFilter(latest, latest, counter.getContractAddress()))
                .map(log -> Counter.getCountedEventFromLog(log).value.longValue()).test();
        for (int i = 0; i < EVENTS; i++) {
            counter.add(BigInteger.ONE).send();
        }
        equal("the list of events", valuesUntil(values, EVENTS), range(1, EVENTS));
    }

    private void blockFlowable() throws Exception {
        TestSubscriber<Long> subscriber = WEB3J.blockFlowable(false).map(block -> block.getBlock().getNumber().longValue()).test();
        long first = counter.add(BigInteger.ONE).send().getBlockNumber().longValue();
        long last = first;
        for (int i = 1; i < EVENTS; i++) {
            last = counter.add(BigInteger.ONE).send().getBlockNumber().longValue();
        }
        List<Long> numbers = valuesUntil(subscriber, last);
        equal("the list of blocks", numbers, range(numbers.isEmpty() ? first : Math.min(first, numbers.get(0)), last));
    }

    private void subscription() throws Exception {
        var service = new WebSocketService(System.getenv("WS_URL"), false);
        service.connect();
        Web3j socket = Web3j.build(service);
        TestSubscriber<Long> values = socket.logsNotifications(List.of(counter.getContractAddress()), List.of())
                .map(log -> Long.parseLong(log.getParams().getResult().getData().substring(2), 16)).test();
        // web3j does not report when the subscription has started, so the test creates events until the first arrives.
        long last = 0;
        while (values.valueCount() < EVENTS && last < SENDS) {
            counter.add(BigInteger.ONE).send();
            last++;
        }
        List<Long> received = valuesUntil(values, last);
        equal("the list of events", received, range(received.isEmpty() ? 1 : received.get(0), last));
        socket.shutdown();
    }

    private void revert() throws Exception {
        try {
            counter.add(BigInteger.valueOf(101)).send();
            throw new AssertionError("the transaction succeeded");
        } catch (TransactionException error) {
            equal("the status", error.getTransactionReceipt().orElseThrow().getStatus(), "0x0");
            equal("the reason in \"" + error.getMessage() + "\"", error.getMessage().contains("too much"), true);
        }
    }

    private static boolean passes(String name, Case body) {
        try {
            body.run(new Web3jTest());
            System.out.println("PASS: " + name);
            return true;
        } catch (Exception | AssertionError error) {
            System.out.println("FAIL: " + name);
            error.printStackTrace(System.out);
            return false;
        }
    }

    public static void main(String[] arguments) {
        boolean passed = passes("consecutive sends take the pending nonce and are found at once", Web3jTest::consecutiveSends);
        passed &= passes("reads after a receipt include the transaction", Web3jTest::readsAfterReceipts);
        passed &= passes("ethLogFlowable delivers each event once", Web3jTest::logFlowable);
        passed &= passes("blockFlowable delivers each block once", Web3jTest::blockFlowable);
        passed &= passes("a subscription delivers events in order", Web3jTest::subscription);
        passed &= passes("a revert has its reason", Web3jTest::revert);
        System.exit(passed ? 0 : 1);
    }
}
