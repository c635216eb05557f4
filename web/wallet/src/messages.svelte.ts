// All text of the web wallet, in English and Japanese.
const MESSAGES = {
    en: {
        wallet: 'Wallet', home: 'Home', history: 'History', profile: 'Profile', administration: "Administration", audit: 'Audit', logIn: 'Log in', logOut: 'Log out', language: '日本語',
        logInTitle: "Log in to your wallet", demo: "This is a demo. Choose any user to log in.", noLogIn: "Login is not configured. Ask the operator to connect an identity provider.",
        balance: "Balance", allowanceLeft: "Bonus allowance remaining", paused: "Payments are paused until an administrator resumes them.",
        pay: 'Pay', give: 'Give a bonus', to: 'To', amount: 'Amount', message: 'Message', reason: "Reason", category: 'Category',
        privateMessage: "Only you and the recipient can read this message.", publicMessage: "All users can read this message.",
        sending: 'Sending…', done: 'Done', failed: "Failed", again: "Retry", status: 'Status', healthy: "All systems operational", delayed: "Payments are delayed. No submitted payment will be lost.", block: "Latest block", pendingPayments: "Pending payments", version: 'Version',
        find: "Name or email address", findUsers: "Find users", noMatch: "No matching user found.",
        bonuses: 'Bonuses', noBonuses: "No bonuses yet. Be the first to give one.", noHistory: "No transactions yet.", more: "Show older entries",
        gave: 'gave', from: 'from', exportCsv: "Export as CSV", minted: "Minted by an administrator",
        teamwork: 'Teamwork', help: 'Help', idea: 'Idea', customers: 'Customers',
        users: "Users", role: 'Role', active: 'Active', mint: "Mint", burn: "Burn", allowance: "Set bonus allowance for all users", period: "Start new bonus period",
        pause: "Pause payments", resume: "Resume payments", user: 'user', auditor: 'auditor', admin: 'administrator', person: "User", importUsers: "Import users",
        importHelp: "Choose a CSV file with the columns name and email.", imported: "users imported or already registered",
        agrees: "All balances match the blockchain", differs: "Some balances do not match the blockchain", supply: "Total supply", owner: 'Owner', counted: "Computed from history", ledger: "Blockchain",
        approve: "Approve", withdraw: 'Withdraw', waiting: "Awaiting approval by a second administrator", limit: "Set approval limit", proposed: "Submitted. A second administrator must approve it.",
        payroll: "Run payroll", payrollHelp: "Choose a CSV file with the columns email and amount.", auditLog: "Administrator audit log", rejections: "Rejected requests", paid: "employees paid. Total:", paidAlready: "This payroll file was already paid this month. No employee was paid twice.",
        tokens: "API tokens", tokensHelp: "An API token lets a program act on your behalf. Copy a new token immediately: it is shown only once.", name: 'Name', scopes: "Permissions", createToken: "Create token", revoke: 'Revoke',
        read: "Read", bonus: "Give bonuses", chat: 'Chat', chatHelp: "To give bonuses from your company's chat, link your account by sending this with the wallet's chat command:", address: "Blockchain address",
        offline: "The wallet is not responding. This page will reconnect automatically.",
    },
    ja: {
        wallet: 'ウォレット', home: 'ホーム', history: '履歴', profile: 'プロフィール', administration: '管理', audit: '監査', logIn: 'ログイン', logOut: 'ログアウト', language: 'English',
        logInTitle: 'ログイン', demo: 'デモ用の画面です。誰でも選べます。', noLogIn: 'ログインの設定がまだありません。',
        balance: '残高', allowanceLeft: '贈れる残り', paused: 'コインは一時停止中です。管理者が再開するまで動きません。',
        pay: '送る', give: 'ボーナスを贈る', to: '宛先', amount: '金額', message: 'メッセージ', reason: '理由', category: '種類',
        privateMessage: 'お二人だけが読めます。', publicMessage: '全員が読めます。',
        sending: '送信中…', done: '完了しました', failed: '完了しませんでした', again: 'もう一度', status: '稼働状況', healthy: '正常に動いています', delayed: '現在、支払いが待機しています。失われるものはありません', block: 'ブロック', pendingPayments: '処理中の支払い', version: 'バージョン',
        find: '名前の一部', findUsers: '社員を探す', noMatch: '該当する人がいません。',
        bonuses: 'ボーナス', noBonuses: 'まだボーナスはありません。最初の一つを贈りましょう。', noHistory: 'まだ履歴はありません。', more: 'さらに表示',
        gave: '→', from: '←', exportCsv: '表計算用に保存', minted: '管理者による発行',
        teamwork: 'チームワーク', help: '手助け', idea: 'アイデア', customers: 'お客様',
        users: '社員', role: '役割', active: '有効', mint: '発行', burn: '回収', allowance: '全員の枠を設定', period: '新しい期間',
        pause: '一時停止', resume: '再開', user: '一般', auditor: '監査', admin: '管理者', person: '社員', importUsers: '社員の取り込み',
        importHelp: '「氏名」と「メール」の列がある表（CSV）を選んでください。', imported: '人を登録しました',
        agrees: 'すべての残高が台帳と一致しています', differs: '一致しない残高があります', supply: '発行総額', owner: '所有者', counted: '集計', ledger: '台帳',
        approve: '承認', withdraw: '取り下げ', waiting: '二人目の管理者の承認待ち', limit: '一人でできる上限', proposed: '別の管理者の承認が必要です',
        payroll: '給与の支払い', payrollHelp: '「メール」と「金額」の列がある表を選んでください。', auditLog: '管理者の操作', rejections: '拒否された操作', paid: '人に支払いました:', paidAlready: 'この表は今月すでに支払い済みです。今回は支払っていません。',
        tokens: 'プログラム', tokensHelp: 'トークンを持つプログラムはあなたの代わりに動きます。表示は一度だけです。', name: '名前', scopes: 'できること', createToken: 'トークンを作る', revoke: '取り消す',
        read: '閲覧', bonus: 'ボーナス', chat: 'チャット', chatHelp: '社内チャットで一度こう書くと、そこからボーナスを贈れます:', address: '台帳のアドレス',
        offline: 'ウォレットに接続できません。つながり次第、自動で再開します。',
    },
};
export type MessageKey = keyof typeof MESSAGES.en;
type Language = keyof typeof MESSAGES;

const initialLanguage = (): Language => localStorage.getItem('language') === 'ja' || (!localStorage.getItem('language') && navigator.language.startsWith('ja')) ? 'ja' : 'en';
const selected = $state<{ language: Language }>({ language: initialLanguage() });

/** Returns a message in the selected language. */
export const t = (key: MessageKey) => MESSAGES[selected.language][key];
/** Translates text that is a message key, such as a bonus category, and returns other text unchanged. */
export const translateIfKnown = (key: string) => key in MESSAGES.en ? t(key as MessageKey) : key;
export const language = () => selected.language;
export function changeLanguage() {
    selected.language = selected.language === 'ja' ? 'en' : 'ja';
    localStorage.setItem('language', selected.language);
}
