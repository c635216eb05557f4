import contracts.Counter;
import java.math.BigInteger;
import org.web3j.crypto.Credentials;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.http.HttpService;
import org.web3j.tx.RawTransactionManager;
import org.web3j.tx.gas.StaticGasProvider;

public class Web3jExample {
    public static void main(String[] arguments) throws Exception {
        Web3j web3j = Web3j.build(new HttpService(System.getenv("RPC_URL")));
        try {
            Credentials account = Credentials.create(System.getenv("PRIVATE_KEY"));
            long chainId = web3j.ethChainId().send().getChainId().longValue();
            // Polls for a receipt up to 600 times, every 100 ms. The default interval is 15 seconds.
            var manager = new RawTransactionManager(web3j, account, chainId, 600, 100);
            // DefaultGasProvider offers a price above 0, which an imported chain rejects.
            var gas = new StaticGasProvider(web3j.ethGasPrice().send().getGasPrice(), BigInteger.valueOf(1_000_000));

            Counter counter = Counter.deploy(web3j, manager, gas).send();
            counter.add(BigInteger.valueOf(7)).send();
            System.out.println("The counter at " + counter.getContractAddress() + " is " + counter.value().send());
        } finally {
            web3j.shutdown();
        }
    }
}
