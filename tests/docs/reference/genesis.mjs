// Generates the page of genesis keys. It fails if the parser reads a key that has no description here, or the other way round.
import { page, readSource, table } from './markdown.mjs';

const PARSER = 'src/ledger/config';

/** @type {{ title: string, file: string, introduction: string, keys: Record<string, string> }[]} */
const SECTIONS = [{
    title: 'Top level', file: 'genesis.cpp', introduction: 'These keys define block 0.',
    keys: {
        config: 'Required. The chain rules, described below.',
        alloc: 'Required. The accounts in block 0, by address.',
        gasLimit: 'Required. The block gas limit. 0 means 800,000,000.',
        difficulty: 'Required unless `config.otento` is present. `null` means 131,072.',
        'nonce timestamp extraData mixHash coinbase baseFeePerGas': 'Optional header fields, as in geth. They change the hash of block 0.',
        'parentHash number gasUsed excessBlobGas blobGasUsed': 'Accepted only with the value zero.',
    },
}, {
    title: 'alloc.ADDRESS', file: 'genesis_alloc.cpp', introduction: 'Each account is an object with these keys.',
    keys: {
        balance: 'Required. The balance in wei.',
        nonce: 'The nonce of the account. The default is 0.',
        code: 'The contract code in hex.',
        storage: 'An object that maps storage slots to values.',
        'secretKey comment': 'Ignored.',
    },
}, {
    title: 'config', file: 'genesis_config.cpp',
    introduction: `A file with \`config.otento\` starts a chain under Otento's rules. A file without it is a GoQuorum chain and keeps GoQuorum's rules,
which [GoQuorum blocks](goquorum-blocks.md) describes.`,
    keys: {
        chainId: 'Required. The chain ID that transactions are signed for. Use 0 for a GoQuorum chain that never had one.',
        otento: "The settings of Otento's own rules, described below.",
        isQuorum: 'Marks a GoQuorum chain. `false` is rejected.',
        txnSizeLimit: 'The largest transaction that a node accepts, in KiB, from 32 to 128. The default is 64 on a GoQuorum chain and 128 otherwise.',
        maxCodeSize: 'The largest contract code, in KiB, from 24 to 128. The default is 24.',
        maxCodeSizeChangeBlock: 'The block from which `maxCodeSize` applies. Earlier blocks use 24 KiB.',
        'maxCodeSizeConfig [].block [].size': 'A list of code size limits in KiB, by ascending block. It overrides `maxCodeSize`.',
        'transitions [].block [].contractsizelimit [].transactionSizeLimit [].gasPriceEnabled':
            "GoQuorum's list of rule changes by block. Both limits are in KiB. Other keys of an entry are reported and ignored.",
        enableGasPriceBlock: 'The block from which a GoQuorum chain charges for gas.',
        qip714Block: "The block from which a GoQuorum chain's permission contracts apply.",
        terminalTotalDifficulty: 'The value 0 activates the Paris fork at block 0. A GoQuorum chain ignores it.',
        'blobSchedule *.target *.max *.baseFeeUpdateFraction': 'Blob limits by fork name, as in EIP-7840.',
        'daoForkBlock daoForkSupport': 'A GoQuorum chain that enables the DAO fork after block 0 is rejected.',
        depositContractAddress: "Used only for Ethereum's own chains.",
        ewasmBlock: 'Rejected.',
    },
}, {
    title: 'config.otento', file: 'genesis_config.cpp', introduction: 'An unknown key in this object is an error.',
    keys: {
        freeGas: 'If true, the chain accepts any gas price and charges nothing. `otento genesis` sets it. The default is false.',
        feeMarket: 'If true, the base fee moves as in EIP-1559. Otherwise it stays at 0. It cannot be combined with `freeGas`.',
        transactionGasLimit: "The most gas that one transaction may use, at least 21,000. It replaces EIP-7825's limit of 16,777,216. `otento genesis` and new fleets set it to the block gas limit.",
        fork: 'The name of the newest fork. That fork and all earlier ones are active from the start. A new chain cannot combine it with fork keys.',
        permissions: 'Puts the permission contracts into block 0 of a new chain. It is described below.',
        switchBlock: "For a GoQuorum chain: the block from which Otento's rules and the other keys of this object apply.",
        quorumUpgradeBlock: 'For a GoQuorum chain: the first block that GoQuorum 2.6 or later created, or `null` for none. `otento import` finds it.',
    },
}, {
    title: 'config.otento.permissions', file: 'permission_rules.cpp',
    introduction: "The keys are those of GoQuorum's `permission-config.json`. See [Manage permissions](../how-to/manage-permissions.md).",
    keys: {
        nwAdminOrg: "Required. The name of the network administrators' organisation: letters, digits, `-` and `_`.",
        accounts: 'Required. The addresses of the first network administrators.',
        nodes: 'The enode URLs of the first permitted nodes.',
        nwAdminRole: 'The role of network administrators. The default is `ADMIN`.',
        orgAdminRole: 'The role of organisation administrators. The default is `ORGADMIN`.',
        'subOrgBreadth subOrgDepth': 'The most sub-organisations below one organisation, and the most levels. Both default to 4.',
        'upgrdableAddress upgradableAddress interfaceAddress implAddress nodeMgrAddress accountMgrAddress roleMgrAddress voterMgrAddress orgMgrAddress':
            "The addresses of the contracts. A new chain needs none of them. The first key is GoQuorum's spelling of the second.",
        permissionModel: 'Read only from `permission-config.json`: `v1` (the default) or `v2`.',
    },
}];

/** Throws unless the described keys are exactly those that the parser's source compares with. */
function checkKeys() {
    for (const file of new Set(SECTIONS.map((section) => section.file))) {
        const parsed = new Set([...readSource(`${PARSER}/${file}`).matchAll(/(?:\bis\((?:\w+, )?|\.find\()"(\w+)"\)|^ {4}\{"(\w+)", &/gm)]
            .map((match) => match[1] ?? match[2]));
        const described = new Set(SECTIONS.filter((section) => section.file === file)
            .flatMap((section) => Object.keys(section.keys).flatMap((keys) => keys.match(/\w+/g) ?? [])));
        const differing = [...parsed, ...described].filter((key) => parsed.has(key) !== described.has(key));
        if (differing.length > 0) throw new Error(`${file} and the descriptions in ${import.meta.url} differ in: ${differing.join(', ')}`);
    }
}

export function genesisPage() {
    checkKeys();
    const forks = [...readSource(`${PARSER}/genesis_forks.cpp`).matchAll(/\{"(\w+)", "(\w*)", &\S+ (true|false)\}/g)];
    const defaultFork = /DEFAULT_FORK = "(\w+)"/.exec(readSource(`${PARSER}/genesis.hpp`))?.[1];
    const ignored = /\[\] = \{\s*("eip150Hash"[^}]*)\}/.exec(readSource(`${PARSER}/genesis_config.cpp`))?.[1].match(/\w+/g);
    if (!defaultFork || !ignored) throw new Error('cannot find the default fork or the list of ignored keys in the parser');
    /** @param {string[]} names */
    const codes = (names) => names.map((name) => `\`${name}\``).join(', ');
    return page('Genesis file', `The genesis file defines block 0 and the rules of the chain, in geth's JSON format. \`otento genesis\` prints one for a new
chain, and \`otento init\` stores it in a data directory. Numbers can be JSON numbers, decimal strings or hex strings. Unless a section says otherwise,
the node reports an unknown key and ignores it.`,
    ...SECTIONS.flatMap(({ title, introduction, keys }) => [`## ${title}`, introduction,
        table(['Key', 'Description'], Object.entries(keys).map(([names, description]) => [codes(names.split(' ')), description]))]),
    '## Forks', `These keys of \`config\` schedule forks. A new chain that schedules none starts with \`${defaultFork}\` and all earlier forks. A GoQuorum chain
ignores the forks after Berlin, as GoQuorum does. \`bpo1Time\` to \`bpo9Time\` schedule the blob limits of the same name in \`blobSchedule\`.
[\`otento fork schedule\`](../how-to/schedule-a-fork.md) activates a fork without changing this file. Under Otento's rules, the system contracts
of EIP-2935 and EIP-4788 are absent, and \`block.prevrandao\` is 0.`,
    table(['Key', 'Name for `config.otento.fork`', 'Value'],
        forks.map(([, key, name, byTime]) => [`\`${key}\``, name && `\`${name}\``, byTime === 'true' ? 'Unix time in seconds' : 'Block number'])),
    '## Ignored keys', `These keys of \`config\` have no effect on an Otento or GoQuorum chain, and the node does not report them: ${codes(ignored)}.`);
}
