// The invented company of the demo wallet. People are named by the start of their name, or by the start of their address.

export const VALUES = [
    ['teamwork', 'One team', 'チームワーク'],
    ['help', 'Helping out', '助け合い'],
    ['idea', 'Try new things', 'まずやってみる'],
    ['customers', 'Customers first', 'お客様第一'],
    ['craft', 'Attention to detail', '細部へのこだわり'],
];

/** The users of `otento-wallet init --demo`: the start of the name, the reading and the department. */
export const DEMO_USERS = [
    ['Aoi', 'あおい', 'People'],
    ['Botan', 'ぼたん', 'Finance'],
    ['Chidori', 'ちどり', 'Design'],
    ['Daichi', 'だいち', 'Engineering'],
    ['Emi', 'えみ', 'Sales'],
    ['Fuyu', 'ふゆ', 'Support'],
    ['Genki', 'げんき', 'Engineering'],
    ['Hikari', 'ひかり', 'Marketing'],
    ['Izumi', 'いずみ', 'Support'],
    ['Juri', 'じゅり', 'Sales'],
    ['Kaze', 'かぜ', 'Engineering'],
    ['Lila', 'らいら', 'Design'],
];

/** The imported colleagues: the start of the address, the name, the reading, the department and the first coins. */
export const COLLEAGUES = [
    ['misaki', '佐藤 美咲', 'さとう みさき', 'Sales', '1200'],
    ['kenta', '鈴木 健太', 'すずき けんた', 'Engineering', '850'],
    ['yui', '高橋 結衣', 'たかはし ゆい', 'Design', '1400'],
    ['shota', '田中 翔太', 'たなか しょうた', 'Support', '600'],
    ['naoko', '渡辺 直子', 'わたなべ なおこ', 'Finance', '2300'],
    ['ren', '伊藤 蓮', 'いとう れん', 'Engineering', '300'],
    ['sakura', '中村 さくら', 'なかむら さくら', 'Marketing', '950'],
    ['makoto', '小林 誠', 'こばやし まこと', 'People', '1750'],
    ['olivia', 'Olivia Bennett', 'オリビア ベネット', 'Marketing', '1100'],
    ['marcus', 'Marcus Reed', 'マーカス リード', 'Sales', '1650'],
    ['priya', 'Priya Nair', 'プリヤ ナイル', 'Engineering', '2000'],
    ['tom', 'Tom Gallagher', 'トム ギャラガー', 'Support', '700'],
    ['grace', 'Grace Okafor', 'グレース オカフォー', 'People', '1300'],
    ['daniel', 'Daniel Alvarez', 'ダニエル アルバレス', 'Finance', '900'],
];

/**
 * A bonus. `to` lists the recipients. Each reaction is an emoji and the people who chose it; "name+5" adds 5 coins.
 * @typedef {[from: string, to: string, amount: string, value: string, message: string, ...reactions: string[]]} Post
 */

/** @type {Post[]} The oldest comes first. */
export const POSTS = [
    ['grace', 'makoto', '30', 'help', 'You answered every question about the new leave policy, in two languages, without once sounding tired.', '👏 Aoi naoko'],
    ['kenta', 'Genki', '40', 'help', '夜間の障害対応、すぐに駆けつけてくれて本当に助かりました。原因の切り分けが早くて勉強になります。', '🙌 priya ren Daichi'],
    ['marcus', 'Lila', '25', 'craft', 'The new pitch deck looks so good that the client asked who our agency is.', '😄 Juri Emi', '👏 yui'],
    ['naoko', 'daniel Botan', '30', 'teamwork', '月次決算、予定より2日早く締められました。お二人の事前準備のおかげです。', '🎉 Aoi makoto'],
    ['Fuyu', 'Kaze', '20', 'customers', 'Thanks for joining the call and explaining the export bug to the customer yourself. They renewed the next day.', '❤️ tom Izumi'],
    ['sakura', 'Hikari', '15', 'idea', 'メルマガの件名を変えてみようという提案、開封率が1.5倍になりました！', '💡 olivia misaki'],
    ['Daichi', 'priya', '50', 'craft', 'The build now takes 6 minutes instead of 25. I have no excuse for coffee breaks any more.', '😄 Kaze Genki kenta', '🙌 ren+5'],
    ['shota', 'Izumi', '20', 'help', '子どもの発熱で早退した日、問い合わせを全部引き受けてくれてありがとうございました。', '❤️ Fuyu grace makoto'],
    ['olivia', 'sakura yui Chidori', '30', 'teamwork', 'Our booth was the busiest in the hall. Thank you for the posters, the demo and the 6 a.m. start!', '🎉 Hikari marcus Emi', '👏 Aoi'],
    ['ren', 'Kaze', '10', 'help', '入社してから毎朝15分のペアプロ、ありがとうございます。今日はじめて一人でリリースできました。', '🎉 kenta priya Daichi Genki'],
    ['tom', 'shota', '25', 'customers', 'A customer wrote in just to say that your reply made their week. I have printed it for the fridge.', '❤️ Fuyu Izumi'],
    ['Emi', 'naoko', '15', 'help', '締め切り間際の請求書、笑顔で対応していただき感謝です。来月こそ早めに出します。', '😄 daniel Botan'],
    ['Chidori', 'tom', '20', 'idea', 'Your list of the ten most confusing screens is now our plan for the quarter.', '💡 Lila yui'],
    ['misaki', 'marcus Juri', '40', 'customers', '半年かかった大阪の案件、ついに受注です！何度も一緒に通ってくれてありがとう。', '🎉 Emi+10 olivia naoko Aoi', '👏 grace'],
    ['priya', 'ren', '20', 'craft', 'You found the leap-year bug in code review, in your second week. Keep asking those questions.', '👏 kenta Kaze'],
    ['makoto', 'Aoi', '20', 'teamwork', '内定者懇親会の準備、お疲れさまでした。アンケートは全員「満足」でした。'],
    ['Juri', 'Daichi', '30', 'customers', 'You built a working prototype between lunch and the 4 p.m. meeting. The customer could not believe it.', '🙌 marcus misaki'],
    ['yui', 'Lila', '15', 'craft', 'アイコン120個の線の太さを全部そろえてくれたの、ちゃんと気づいています。', '❤️ Chidori', '👏 sakura'],
    ['daniel', 'Genki', '25', 'idea', 'Your little script replaced three hours of copying and pasting every Friday.', '💡 naoko Botan+5'],
    ['Genki', 'kenta', '5', '', 'For finally coming to a meeting on time. We had all given up on you.'],
    ['Hikari', 'olivia', '20', 'help', '英語のプレスリリース、細かいニュアンスまで見てくれてありがとう。自信を持って出せました。', '👏 sakura'],
    ['Botan', 'grace', '15', 'craft', 'Every document for the audit was in the right folder with the right name. That has never happened before.', '😄 daniel'],
    ['Izumi', 'Fuyu shota tom', '15', 'teamwork', '今週は問い合わせが過去最多でしたが、全件その日のうちに返信できました。最高のチームです。', '🙌 Aoi Kaze misaki', '🎉 grace'],
    ['Kaze', 'Chidori', '20', 'customers', 'Thanks for insisting that we test with a screen reader. We found five problems before any customer did.', '👏 priya Lila'],
    ['Aoi', 'sakura', '10', 'help', 'オフィスの観葉植物、いつも水やりをしてくれているのは中村さんだったんですね。', '❤️ makoto yui Hikari naoko'],
    ['Lila', 'Emi', '20', 'customers', 'Sitting in on your customer visits taught me more than a month of surveys. Can I come again?', '💡 Chidori'],
    ['kenta', 'yui', '25', 'teamwork', '急な仕様変更にもかかわらず、その日のうちにデザインを直してくれて助かりました。', '👏 Daichi ren'],
    ['grace', 'misaki', '30', 'idea', 'The lunch lottery that you started has introduced 40 people to someone from another team.', '🎉 makoto tom olivia', '💡 Aoi+5'],
    ['marcus', 'Fuyu', '25', 'customers', 'You noticed that an account had gone quiet and told me before it was too late. They are staying.', '🙌 Juri Emi'],
    ['naoko', 'Chidori', '20', 'help', '経費精算の手引きを図解にしてくれてありがとう。問い合わせが半分になりました。', '👏 daniel Botan Aoi'],
    ['priya', 'Daichi Genki Kaze kenta ren', '20', 'teamwork', 'Version 3 is live, and not one alert went off. Thank you all for six months of careful work. Cake is in the kitchen!', '🎉 Aoi Emi marcus yui tom olivia', '❤️ Chidori+5 grace'],
];

export const REPORT = { by: 'kenta', postStart: 'For finally coming', reason: '冗談だとは思いますが、全員に見える場所では少しつらいです。' };

/** The catalogue: emoji, name, description, price and stock, which is empty if it is unlimited. */
export const REWARDS = [
    ['☕', 'Coffee / コーヒー', 'Any drink at the café on the first floor. 1階のカフェでお好きな一杯を。', '50', ''],
    ['🍱', 'Lunch / ランチ', 'A bento from the shop next door. 隣のお店のお弁当です。', '150', ''],
    ['🌳', 'Plant a tree / 植樹に寄付', 'We donate one seedling in your name. あなたの名前で苗木を1本寄付します。', '200', ''],
    ['📚', 'A book / 書籍', 'One book of your choice, for work or not. ジャンルを問わず、お好きな本を1冊。', '400', ''],
    ['🎬', 'Cinema for two / 映画ペアチケット', 'Valid for six months. 有効期限は6か月です。', '600', '10'],
    ['👕', 'Company hoodie / オリジナルパーカー', 'Put your size in the note. メモにサイズをご記入ください。', '800', '4'],
    ['🏖️', 'An extra day off / 特別休暇1日', 'Agree on the date with your team. 日程はチームと相談してください。', '2000', ''],
];

export const REDEMPTIONS = [
    { by: 'Chidori', emoji: '☕', note: 'Oat latte, please', fulfilled: true },
    { by: 'naoko', emoji: '🎬', note: '', fulfilled: true },
    { by: 'Daichi', emoji: '📚', note: 'データベースの入門書をお願いします', fulfilled: false },
    { by: 'priya', emoji: '👕', note: 'Size M', fulfilled: false },
];

export const PAYMENTS = [
    { from: 'Chidori', to: 'Lila', amount: '80', note: 'Ramen on Tuesday' },
    { from: 'shota', to: 'Emi', amount: '120', note: '歓迎会の会費' },
];

export const PAYMENT_REQUEST = { from: 'Emi', payer: 'Chidori', amount: '60', note: "Flowers for Grace's birthday" };
