// Checks that the explorer of a permissioned chain shows its organisations and pending approvals, at desktop and phone
// size.
import { call, check, parseOptions } from '../e2e/support/lib.mjs';
import { clusterSuite, step, teardown } from '../e2e/support/suite.mjs';
import { inspect, launch, open, pageOf } from './browser.mjs';

const options = parseOptions({ 'served-by': '' });
const FLAGS = '--http.api eth,net,web3,raft,otento,personal,quorumPermission --allow-insecure-unlock --lightkdf';

await clusterSuite("the explorer's organisations page",
    { otento: options.otento, nodes: 1, permissioned: 'ACME', flags: FLAGS }, async (cluster) => {
    const [node] = cluster.nodes;
    const [ada, ben, cleo] = cluster.accounts;
    for (const { address, privateKey } of [ada, ben]) {
        await call(node.rpc, 'personal_importRawKey', [privateKey.slice(2), 'x']);
        await call(node.rpc, 'personal_unlockAccount', [address, 'x', 0]);
    }
    const enode = `enode://${'7'.repeat(128)}@10.0.0.9:30303?discport=0&raftport=50400`;
    await call(node.rpc, 'quorumPermission_addOrg', ['SUN', enode, cleo.address]);
    const served = await pageOf(node, options['served-by']);
    const browser = await launch();
    teardown(async () => {
        await browser.close();
        served.close();
    });
    for (const size of ['desktop', 'phone']) {
        step(`the ${size} page shows a pending organisation and updates on an approval`, async () => {
            const window = await open(browser, served.url, { size });
            const { page } = window;
            await page.getByRole('link', { name: 'Organisations' }).click();
            await page.getByRole('heading', { name: 'ACME approved, administers the network' }).waitFor();
            await page.getByRole('heading', { name: `Awaiting approval ${size === 'desktop' ? 0 : 1} of 2` }).waitFor();
            await page.getByText('quorumPermission.approveOrg("SUN"').waitFor();
            await inspect(window, 'organisations');
            await call(node.rpc, 'quorumPermission_approveOrg', ['SUN', enode, cleo.address]);
            const now = size === 'desktop' ? 'Awaiting approval 1 of 2' : 'SUN approved';
            await page.getByRole('heading', { name: now }).waitFor();
            check(window.problems.length === 0, `the page has no problems:\n${window.problems.join('\n')}`);
            await window.context.close();
        });
    }
});
