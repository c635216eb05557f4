// scripts/reference generates this file. Do not edit it.
export type paths = Record<string, never>;
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        Account: {
            owner: string;
            address: string;
            /** @description The balance as computed from contract events */
            counted: string;
            /** @description The balance as read from the chain */
            ledger: string;
        };
        Allowance: {
            amount: string;
            /** @enum {string} */
            interval: "off" | "weekly" | "monthly";
            /**
             * Format: int64
             * @description The next renewal, or 0 if the schedule is off
             */
            renewsMs: number;
        };
        AllowanceOverride: {
            department: string;
            user: components["schemas"]["Person"] | null;
            amount: string;
        };
        AllowanceOverridePage: {
            items: components["schemas"]["AllowanceOverride"][];
            /** @description The value of 'after' for the next page; empty on the last one */
            next: string;
        };
        AllowancePreview: {
            /**
             * Format: int64
             * @description The number of users that the change applies to
             */
            users: number;
            /** @description For one period */
            total: string;
            needsApproval: boolean;
        };
        AllowanceSchedule: {
            amount: string;
            /** @enum {string} */
            interval: "off" | "weekly" | "monthly";
            /**
             * Format: int64
             * @description The next renewal, or 0 if the schedule is off
             */
            renewsMs: number;
            /** Format: int64 */
            lastRenewalMs: number;
            /** Format: int64 */
            users: number;
            /** @description For one period */
            total: string;
            /**
             * Format: int64
             * @description The number of users whose allowance is being set
             */
            pending: number;
            /** @description Why some of them wait for a retry */
            failure: string;
        };
        Audit: {
            /** @description True if everything matches, and the wallet is not behind the chain */
            agrees: boolean;
            supply: string;
            counted: string;
            /** Format: int64 */
            block: number;
            behind: boolean;
            /** Format: int64 */
            blocksBehind: number;
            next: string;
            accounts: components["schemas"]["Account"][];
            /** @description Addresses that hold coins and have no user */
            ownerless: components["schemas"]["Account"][];
            /** @description What the continuous check has found on any page */
            mismatches: components["schemas"]["Account"][];
        };
        AuditEvent: {
            id: string;
            by: string;
            byEmail: string;
            /** @description The description */
            deed: string;
            /** Format: int64 */
            atMs: number;
            action: string;
            /** @enum {string} */
            step: "" | "did" | "proposed" | "approved" | "withdrew";
            proposedBy: string;
            to: string;
            toEmail: string;
            amount: string;
            /** Format: int64 */
            people: number;
            note: string;
            /**
             * @description The state of its transactions on the ledger
             * @enum {string}
             */
            outcome: "" | "sending" | "done" | "failed";
            /** Format: int64 */
            transactions: number;
            /** Format: int64 */
            failed: number;
            failure: string;
        };
        ChatCode: {
            /** @description Valid once, and for at least ten minutes */
            code: string;
        };
        ChatLink: {
            account: string;
            name: string;
            /** Format: int64 */
            atMs: number;
        };
        ChatMessage: {
            response_type: string;
            text: string;
            mrkdwn: boolean;
        };
        Coin: {
            name: string;
            symbol: string;
            /**
             * Format: int64
             * @description The number of decimals
             */
            places: number;
            contract: string;
            /** Format: int64 */
            chainId: number;
        };
        Company: {
            /** @description A path, or empty */
            logo: string;
            /** @description The default language */
            language: string;
            /** @description The name that pages show; empty for the contract's */
            coinName: string;
            /** @description The accent color as #rrggbb, or empty for the default */
            color: string;
            /** @description An IANA time zone, such as Asia/Tokyo */
            timeZone: string;
            /**
             * @description What happens to the coins of a user who is disabled
             * @enum {string}
             */
            leaverBalance: "keep" | "burn";
            /**
             * Format: int64
             * @description For how many days a disabled user keeps coins that are to be burned
             */
            leaverGraceDays: number;
            /**
             * Format: int64
             * @description How many days before an allowance expires users are reminded; 0 for never
             */
            reminderDays: number;
            values: components["schemas"]["CompanyValue"][];
        };
        CompanyValue: {
            id: string;
            name: string;
            /** @description The translations of the name, by language */
            names: {
                [key: string]: string;
            };
            nameJa: string;
        };
        Department: {
            name: string;
            /**
             * Format: int64
             * @description The enabled ones
             */
            users: number;
        };
        DepartmentPage: {
            items: components["schemas"]["Department"][];
            /** @description The value of 'after' for the next page; empty on the last one */
            next: string;
        };
        DepartmentTotal: {
            department: string;
            /** Format: int64 */
            users: number;
            /** Format: int64 */
            givers: number;
            /** Format: int64 */
            count: number;
            amount: string;
        };
        Duplicates: {
            email: string;
            users: components["schemas"]["Person"][];
            /** @description On the last item of a page, the cursor of the next page */
            next?: string;
        };
        EmailIntegration: {
            configured: boolean;
            from: string;
        };
        Entry: {
            cursor: string;
            /**
             * @description Mints and burns are transfers
             * @enum {string}
             */
            kind: "transfer" | "bonus";
            /** @enum {string} */
            type: "transfer" | "bonus" | "mint" | "burn";
            id: string;
            transaction: string;
            fromId: string;
            fromAddress: string;
            toId: string;
            toAddress: string;
            from: string;
            to: string;
            outgoing: boolean;
            amount: string;
            category: string;
            message: string;
            /** Format: int64 */
            atMs: number;
            fromPicture: string;
            toPicture: string;
            post: string;
            hidden: boolean;
            reversed: boolean;
        };
        Error: {
            /** @description A message for users. Its wording may change between releases. */
            error: string;
            /**
             * @description A stable error code on which programs can branch. Later releases may add codes.
             *
             *     - `INVALID_REQUEST` (HTTP 400): The request body or a field is missing, unknown or malformed. Correct the field that the message names; /openapi.json lists the fields of each route.
             *     - `INVALID_AMOUNT` (HTTP 400): The amount is missing, zero, negative, ambiguous or has too many decimal places. Send a positive decimal number with a decimal point, such as 1234.50.
             *     - `INVALID_CSV` (HTTP 400): The uploaded CSV file or workbook cannot be read, is ambiguous, lacks a column or has an invalid row. No row was applied. Correct the line that the message names and upload the file again.
             *     - `IDEMPOTENCY_KEY_REQUIRED` (HTTP 400): The Idempotency-Key header is missing or longer than 100 bytes. Send a unique key with each payment, and the same key with each retry.
             *     - `INSUFFICIENT_FUNDS` (HTTP 400): The amount exceeds the payer's balance minus their pending transfers. Pay a smaller amount or wait for incoming coins.
             *     - `ALLOWANCE_EXCEEDED` (HTTP 400): The bonuses together exceed the giver's allowance minus their pending bonuses. None was given. Give a smaller amount, choose fewer recipients, or wait until the allowance renews.
             *     - `SELF_PAYMENT` (HTTP 400): The recipient of a payment or bonus is the sender. Choose another recipient.
             *     - `AUTHENTICATION_REQUIRED` (HTTP 403): The request has no valid session cookie or API token. Log in, or send a valid token in the Authorization header.
             *     - `INVALID_PROVIDER_TOKEN` (HTTP 403): The bearer token from the identity provider could not be verified. Get a new token from the identity provider for the wallet's OAuth client ID.
             *     - `ACCOUNT_DISABLED` (HTTP 403): The account of the token holder is disabled. Ask an administrator to enable the account.
             *     - `ACCOUNT_NOT_REGISTERED` (HTTP 403): The token belongs to a user who has no account, and has no name or email address with which to create one. Log in once on the wallet's web page, or send an OpenID Connect ID token instead of an access token.
             *     - `EMAIL_NOT_VERIFIED` (HTTP 403): An imported account has the user's email address, but the identity provider does not say whether the address is verified. If users cannot choose their own address at the provider, set --trust-provider-emails.
             *     - `LOGIN_NOT_ALLOWED` (HTTP 403): The wallet's settings exclude the user, or the account waits for an administrator. Log in with the company account, or ask an administrator to import or approve it.
             *     - `AMBIGUOUS_EMAIL` (HTTP 409): Several active users have the email address. Merge or disable the duplicate accounts.
             *     - `MERGE_NOT_ALLOWED` (HTTP 409): The duplicate is an administrator or was merged into another account, or the account to keep is disabled. Demote the duplicate, enable the account to keep, or merge in the other direction.
             *     - `TOO_MANY_TOKENS` (HTTP 409): The user already has 100 API tokens. Revoke a token that is no longer used.
             *     - `REQUEST_TOO_LARGE` (HTTP 413): The request body is larger than the route allows. Send at most 64 KiB. Only the routes below /api/admin/ accept more.
             *     - `RATE_LIMITED` (HTTP 429): The user has exceeded --rate-limit, or too many requests are waiting. Retry after the number of seconds in the Retry-After header.
             *     - `PERMISSION_DENIED` (HTTP 403): The user's role does not allow the operation. Ask an administrator for the auditor or admin role.
             *     - `INSUFFICIENT_SCOPE` (HTTP 403): The API token lacks the required scope, or the route does not accept API tokens. Create a token with the scope that the message names, or use a browser session.
             *     - `INVALID_CSRF_TOKEN` (HTTP 403): The Otento-Csrf header is missing or belongs to another session. Set the Otento-Csrf header to the value of the csrf field from /api/me.
             *     - `INVALID_CHAT_SIGNATURE` (HTTP 403): The signature of a chat command is wrong, or its timestamp is off by five minutes or more. Check that --chat-secret holds the chat service's signing secret, and check the clock.
             *     - `DEMO_LOGIN_DISABLED` (HTTP 403): The demo login was used on a wallet that runs without --demo. Log in through the identity provider at /login.
             *     - `SELF_APPROVAL` (HTTP 403): An administrator tried to approve their own proposal. Ask another administrator to approve the proposal.
             *     - `APPROVAL_LIMIT_EXCEEDED` (HTTP 403): Only earlier releases return this code, for a payroll above the approval limit. Upgrade otento-wallet, which turns such a payroll into a proposal.
             *     - `SIGNING_POLICY_VIOLATION` (HTTP 403): The signer rejected the transaction, usually because a daily limit would be exceeded. Retry after midnight UTC, or ask the operator to raise the daily limits.
             *     - `USER_NOT_FOUND` (HTTP 404): No user has this ID, or the account is disabled. Look up the user's ID with /api/users.
             *     - `PAYMENT_NOT_FOUND` (HTTP 404): No payment with this ID was sent or received by the caller. Use the ID from the response that created the payment.
             *     - `TRANSACTION_NOT_FOUND` (HTTP 404): No payment that the caller may see has this transaction hash. Use the field 'transaction' of an entry from /api/history or /api/feed.
             *     - `NOT_ATTESTED_YET` (HTTP 409): The payment's block is newer than the ledger's newest signed checkpoint. Retry in a minute. If the error persists, the operator must check the checkpoint publisher.
             *     - `ATTESTATION_NOT_SET_UP` (HTTP 409): The node has no signed checkpoint, so it cannot make proofs. Run otento archive --attest, and include otento in the node's --http.api.
             *     - `PROPOSAL_NOT_FOUND` (HTTP 404): The proposal does not exist, or was already approved or withdrawn. List the open proposals with /api/admin/proposals.
             *     - `PROPOSAL_GROWN` (HTTP 409): The proposal would now create or remove more coins than it shows. Withdraw the proposal, and make it again.
             *     - `MASTER_KEY_MISMATCH` (HTTP 503): The instance has another master key than the wallet's database. Copy master.key from the instance that initialized the wallet.
             *     - `PAYROLL_NOT_FOUND` (HTTP 404): No payroll batch has this name. List the batches with /api/admin/payrolls.
             *     - `PAYROLL_CHANGED` (HTTP 409): The payroll batch has changed since it was previewed or proposed. Check the batch's current preview, and confirm it again.
             *     - `ROUTE_NOT_FOUND` (HTTP 404): The wallet has no route or page at this path. See /openapi.json for the available routes.
             *     - `METHOD_NOT_ALLOWED` (HTTP 405): The route exists but does not accept this HTTP method. See /openapi.json for the methods of each route.
             *     - `IDEMPOTENCY_KEY_REUSED` (HTTP 409): The Idempotency-Key was already used for a different request. Use a new Idempotency-Key for each new request.
             *     - `TOKEN_NAME_TAKEN` (HTTP 409): The user already has an API token with this name. Choose another name for the API token, or revoke the token that has this name.
             *     - `LAST_ADMINISTRATOR` (HTTP 409): The change would leave the wallet without an active administrator. Make another user an administrator first.
             *     - `ACCOUNT_CONFLICT` (HTTP 409): An account could not be created because its key or ID belongs to another account. Retry creating the account. If 'otento-wallet init' reports this error, check that --treasury-key names a key that no other account uses.
             *     - `DATABASE_ERROR` (HTTP 503): The wallet's database is unreachable or rejected a statement. Retry with the same Idempotency-Key. If the error persists, check the database.
             *     - `CHAIN_UNAVAILABLE` (HTTP 503): The wallet cannot read the coin contract from the blockchain nodes, or has not read the contract's events yet. Retry with the same Idempotency-Key. If the error persists, check --nodes and the nodes.
             *     - `WALLET_OVERLOADED` (HTTP 503): The wallet or the user has too many payments in progress. Nothing was stored. Retry with the same Idempotency-Key after the time in the Retry-After header.
             *     - `SIGNER_UNAVAILABLE` (HTTP 503): The signer process or its key device could not create a key or sign. Retry with the same Idempotency-Key. If the error persists, check the signer and its keys.
             *     - `WALLET_NOT_INITIALIZED` (HTTP 503): The wallet's database has no coin or no treasury account. Run 'otento-wallet init'.
             *     - `INTERNAL_ERROR` (HTTP 503): A record that the wallet needs is missing from its database. Retry with the same Idempotency-Key. If the error persists, check the database for lost rows.
             *     - `POST_NOT_FOUND` (HTTP 404): No post has this ID, or an administrator has hidden the post. Use the ID of a post from /api/posts, or the transaction hash of one of its bonuses.
             *     - `REPORT_NOT_FOUND` (HTTP 404): No user has reported the post. Choose a post from /api/admin/reports.
             *     - `ALREADY_REVERSED` (HTTP 409): Every transaction of the request is reversed or is being reversed. No action is needed. /api/admin/reversal shows the state of a transaction.
             *     - `REVERSAL_NOT_POSSIBLE` (HTTP 409): A transaction is not a bonus or transfer between users, its recipient lacks the coins, or its sender is disabled. Nothing was reversed. Preview each transaction with /api/admin/reversal, which names the problem.
             *     - `PROPOSAL_OBSOLETE` (HTTP 409): The leaver of the proposal was enabled or merged or has no coins left, or no user waits for its allowances. Withdraw the proposal.
             *     - `REWARD_NOT_FOUND` (HTTP 404): The reward does not exist or is no longer offered. Choose a reward from the current catalogue.
             *     - `REWARD_SOLD_OUT` (HTTP 409): The reward's stock is used up. Choose another reward, or ask an administrator to add stock.
             *     - `REWARD_PRICE_CHANGED` (HTTP 409): The price in the request is not the reward's current price. Show the current price to the user, and send that price if they agree.
             *     - `REDEMPTION_NOT_FOUND` (HTTP 404): No redemption has this ID. Take the ID from the list of redemptions.
             *     - `REDEMPTION_STATUS_CONFLICT` (HTTP 409): The redemption cannot be fulfilled or refunded, because it is not paid or its coins were already returned. Reload the list of redemptions to see its status.
             *     - `PAYMENT_REQUEST_NOT_FOUND` (HTTP 404): The payment request does not exist or is meant for another user. Ask the recipient for a new link.
             *     - `PAYMENT_REQUEST_PAID` (HTTP 409): The single-use payment request is paid, or its payment is pending. Do not pay it again. It reopens if the pending payment fails.
             *     - `PAYMENT_REQUEST_CANCELED` (HTTP 409): The payment request was canceled, or its recipient's account is disabled. Ask the recipient for a new link.
             *     - `TOO_MANY_PAYMENT_REQUESTS` (HTTP 409): The user already has 100 open payment requests. Cancel a request that is no longer needed.
             *     - `PROFILE_MANAGED` (HTTP 409): The user may not change this field of their profile. Ask an administrator to change it in the wallet or in the company's directory.
             *     - `EMAIL_UNAVAILABLE` (HTTP 409): The wallet has no mail server, or the user has no verified address. Set --smtp-url and --smtp-from, and log in with an account whose address is verified.
             *     - `SLACK_UNAVAILABLE` (HTTP 503): Slack did not respond, or it rejected the wallet's request. Retry. If the error persists, check the bot token and its scopes.
             *     - `INVALID_WEBHOOK` (HTTP 400): The webhook's URL or events are not allowed, or there are too many webhooks. Give an HTTPS URL of a public server, and at least one of bonus, payment and redemption.
             *     - `WEBHOOK_NOT_FOUND` (HTTP 404): No webhook has this ID. Use an ID from /api/admin/webhooks.
             *     - `DELIVERY_FAILED` (HTTP 503): A mail server, Slack or a webhook did not accept a message. Correct the cause that the log and /api/admin/integrations name.
             * @enum {string}
             */
            code: "INVALID_REQUEST" | "INVALID_AMOUNT" | "INVALID_CSV" | "IDEMPOTENCY_KEY_REQUIRED" | "INSUFFICIENT_FUNDS" | "ALLOWANCE_EXCEEDED" | "SELF_PAYMENT" | "AUTHENTICATION_REQUIRED" | "INVALID_PROVIDER_TOKEN" | "ACCOUNT_DISABLED" | "ACCOUNT_NOT_REGISTERED" | "EMAIL_NOT_VERIFIED" | "LOGIN_NOT_ALLOWED" | "AMBIGUOUS_EMAIL" | "MERGE_NOT_ALLOWED" | "TOO_MANY_TOKENS" | "REQUEST_TOO_LARGE" | "RATE_LIMITED" | "PERMISSION_DENIED" | "INSUFFICIENT_SCOPE" | "INVALID_CSRF_TOKEN" | "INVALID_CHAT_SIGNATURE" | "DEMO_LOGIN_DISABLED" | "SELF_APPROVAL" | "APPROVAL_LIMIT_EXCEEDED" | "SIGNING_POLICY_VIOLATION" | "USER_NOT_FOUND" | "PAYMENT_NOT_FOUND" | "TRANSACTION_NOT_FOUND" | "NOT_ATTESTED_YET" | "ATTESTATION_NOT_SET_UP" | "PROPOSAL_NOT_FOUND" | "PROPOSAL_GROWN" | "MASTER_KEY_MISMATCH" | "PAYROLL_NOT_FOUND" | "PAYROLL_CHANGED" | "ROUTE_NOT_FOUND" | "METHOD_NOT_ALLOWED" | "IDEMPOTENCY_KEY_REUSED" | "TOKEN_NAME_TAKEN" | "LAST_ADMINISTRATOR" | "ACCOUNT_CONFLICT" | "DATABASE_ERROR" | "CHAIN_UNAVAILABLE" | "WALLET_OVERLOADED" | "SIGNER_UNAVAILABLE" | "WALLET_NOT_INITIALIZED" | "INTERNAL_ERROR" | "POST_NOT_FOUND" | "REPORT_NOT_FOUND" | "ALREADY_REVERSED" | "REVERSAL_NOT_POSSIBLE" | "PROPOSAL_OBSOLETE" | "REWARD_NOT_FOUND" | "REWARD_SOLD_OUT" | "REWARD_PRICE_CHANGED" | "REDEMPTION_NOT_FOUND" | "REDEMPTION_STATUS_CONFLICT" | "PAYMENT_REQUEST_NOT_FOUND" | "PAYMENT_REQUEST_PAID" | "PAYMENT_REQUEST_CANCELED" | "TOO_MANY_PAYMENT_REQUESTS" | "PROFILE_MANAGED" | "EMAIL_UNAVAILABLE" | "SLACK_UNAVAILABLE" | "INVALID_WEBHOOK" | "WEBHOOK_NOT_FOUND" | "DELIVERY_FAILED";
        };
        Imported: {
            /**
             * Format: int64
             * @description The number of rows in the file
             */
            people: number;
            /** Format: int64 */
            created: number;
            /** Format: int64 */
            updated: number;
        };
        Integrations: {
            email: components["schemas"]["EmailIntegration"];
            slack: components["schemas"]["SlackIntegration"];
            outbox: components["schemas"]["Outbox"];
        };
        LimitUsage: {
            /** @description Empty if none is set */
            limit: string;
            /** @description Your use in the last 24 hours */
            used: string;
            remaining: string;
        };
        Me: {
            person: components["schemas"]["Person"];
            balance: string;
            /** @description What is left of your bonus allowance */
            toGiveAway: string;
            paused: boolean;
            ledger: boolean;
            /**
             * Format: int64
             * @description The value of 'since' for /api/live
             */
            changes: number;
            /** @description Empty for the company's */
            language: string;
            /** @description A browser sends it in the header Otento-Csrf */
            csrf: string;
        };
        MonthTotal: {
            month: string;
            /** Format: int64 */
            givers: number;
            /** Format: int64 */
            receivers: number;
            /** Format: int64 */
            bonuses: number;
            amount: string;
            circulation: string;
        };
        NewToken: {
            /** @description It cannot be retrieved again */
            token: string;
        };
        Nothing: Record<string, never>;
        Notification: {
            id: string;
            type: string;
            /** @description A sentence in the request's language */
            text: string;
            message: string;
            /** @description A page's route */
            link: string;
            actor: components["schemas"]["Person"] | null;
            /** Format: int64 */
            atMs: number;
            read: boolean;
        };
        NotificationPage: {
            /**
             * Format: int64
             * @description Among the newest 1,000
             */
            unread: number;
            items: components["schemas"]["Notification"][];
            /** @description The value of 'after' for the next page; empty on the last one */
            next: string;
        };
        NotificationSettings: {
            email: boolean;
            slack: boolean;
            emailAvailable: boolean;
            slackAvailable: boolean;
        };
        Outbox: {
            /** Format: int64 */
            pending: number;
            /**
             * Format: int64
             * @description In the last 30 days
             */
            failed: number;
            lastError: string;
        };
        Overview: {
            /** Format: int64 */
            users: number;
            circulation: string;
            /** Format: int64 */
            openReports: number;
            /** @description True while the figures are incomplete */
            catchingUp: boolean;
            months: components["schemas"]["MonthTotal"][];
            values: components["schemas"]["ValueTotal"][];
            /** @description By the giver's current department */
            departments: components["schemas"]["DepartmentTotal"][];
        };
        Paid: {
            name: string;
            message: string;
            /** @enum {string} */
            state: "invalid" | "ready" | "proposed" | "sending" | "done" | "failed";
            /** @description The hash of the latest upload */
            upload: string;
            by: string;
            /** Format: int64 */
            atMs: number;
            /** Format: int64 */
            people: number;
            total: string;
            /** Format: int64 */
            problems: number;
            /**
             * Format: int64
             * @description The number of lines that wait for the ledger
             */
            pending: number;
            proposal: string;
            /** @description True if an earlier request has paid some lines */
            again: boolean;
            id: string;
            failure: string;
        };
        /** @description While its state is sending, repeat the request with the same key */
        Payment: {
            id: string;
            kind: string;
            to: string;
            amount: string;
            category: string;
            message: string;
            /** @enum {string} */
            state: "sending" | "done" | "failed";
            /** @description Why the payment has failed or still waits */
            failure: string;
            transaction: string;
            /** Format: int64 */
            block: number;
            /** Format: int64 */
            atMs: number;
        };
        /** @description Its page is /#/pay/ID */
        PaymentRequest: {
            id: string;
            to: components["schemas"]["Person"];
            payer: components["schemas"]["Person"] | null;
            amount: string;
            note: string;
            reusable: boolean;
            /** @enum {string} */
            status: "open" | "paid" | "canceled";
            reversed: boolean;
            paying: boolean;
            /** Format: int64 */
            timesPaid: number;
            /** Format: int64 */
            atMs: number;
        };
        PaymentRequestPage: {
            items: components["schemas"]["PaymentRequest"][];
            /** @description The value of 'after' for the next page; empty on the last one */
            next: string;
        };
        Payroll: {
            name: string;
            message: string;
            /** @enum {string} */
            state: "invalid" | "ready" | "proposed" | "sending" | "done" | "failed";
            /** @description The hash of the latest upload */
            upload: string;
            by: string;
            /** Format: int64 */
            atMs: number;
            /** Format: int64 */
            people: number;
            total: string;
            /** Format: int64 */
            problems: number;
            /**
             * Format: int64
             * @description The number of lines that wait for the ledger
             */
            pending: number;
            proposal: string;
        };
        PayrollDetails: {
            name: string;
            message: string;
            /** @enum {string} */
            state: "invalid" | "ready" | "proposed" | "sending" | "done" | "failed";
            /** @description The hash of the latest upload */
            upload: string;
            by: string;
            /** Format: int64 */
            atMs: number;
            /** Format: int64 */
            people: number;
            total: string;
            /** Format: int64 */
            problems: number;
            /**
             * Format: int64
             * @description The number of lines that wait for the ledger
             */
            pending: number;
            proposal: string;
            /** Format: int64 */
            duePeople: number;
            /** @description What a confirmation would pay */
            due: string;
            needsApproval: boolean;
            /** Format: int64 */
            paidPeople: number;
            /** @description What the ledger has confirmed */
            paid: string;
            /** Format: int64 */
            failed: number;
            /** Format: int64 */
            conflicts: number;
            /** Format: int64 */
            differences: number;
            lines: components["schemas"]["PayrollLine"][];
            /** Format: int64 */
            duplicates: number;
            /**
             * Format: int64
             * @description The number of lines that the filter selects
             */
            matching: number;
        };
        PayrollLine: {
            /** Format: int64 */
            line: number;
            person: string;
            name: string;
            email: string;
            amount: string;
            /** Format: int64 */
            summed: number;
            /** @enum {string} */
            state: "invalid" | "skipped" | "ready" | "sending" | "done" | "failed" | "removed";
            problem: string;
            failure: string;
            paid: string;
            /** @description True if the person was paid another amount */
            conflict: boolean;
            /** @description True if the recipient may have a second account */
            duplicate: boolean;
            /**
             * @description Since the previous upload
             * @enum {string}
             */
            change: "" | "added" | "changed" | "removed";
            previous: string;
            transaction: string;
        };
        Person: {
            id: string;
            name: string;
            email: string;
            emailVerified: boolean;
            /** @enum {string} */
            role: "user" | "auditor" | "admin";
            roleSource: string;
            active: boolean;
            address: string;
            mergedInto: string;
            department: string;
            /** @description The pronunciation of the name */
            reading: string;
            /** @description A path, or empty */
            picture: string;
            /** @description On the last user of a page, the cursor of the next page */
            next?: string;
        };
        Post: {
            id: string;
            from: components["schemas"]["Person"];
            to: components["schemas"]["Person"][];
            /** @description For each recipient */
            amount: string;
            value: string;
            message: string;
            /** Format: int64 */
            atMs: number;
            transactions: string[];
            reversedTransactions: string[];
            hidden: boolean;
            reversed: boolean;
            /** @description True if you have reported it */
            reported: boolean;
            reactions: components["schemas"]["Reaction"][];
        };
        PostPage: {
            items: components["schemas"]["Post"][];
            /** @description The value of 'after' for the next page; empty on the last one */
            next: string;
        };
        Profile: {
            id: string;
            name: string;
            email: string;
            emailVerified: boolean;
            /** @enum {string} */
            role: "user" | "auditor" | "admin";
            roleSource: string;
            active: boolean;
            address: string;
            mergedInto: string;
            department: string;
            /** @description The pronunciation of the name */
            reading: string;
            /** @description A path, or empty */
            picture: string;
            /** @description True if SCIM manages the department */
            managed: boolean;
            /** @description Empty for the company's */
            language: string;
        };
        /** @description The state proposed means that a second administrator must approve */
        Progress: {
            /** @enum {string} */
            state: "sending" | "done" | "failed" | "proposed" | "merged";
            /** @description The ID of the proposal or post */
            id?: string;
            /** @description Why the operation is not done */
            failure?: string;
        };
        ProofOffer: {
            /** @description True if a checkpoint is signed */
            available: boolean;
        };
        Proposal: {
            id: string;
            by: string;
            /** @description mint, burn, grant, payroll, limit, schedule, raise, reversal, refund or leaver */
            kind: string;
            to: string;
            toEmail: string;
            amount: string;
            /** Format: int64 */
            people: number;
            total: string;
            /** Format: int64 */
            atMs: number;
            /** @description A message, a reason, or the name of a payroll batch */
            note: string;
            mine: boolean;
            /** @description What an approval does */
            description: string;
            /** @description The first 200 */
            recipients: string[];
            details: {
                [key: string]: string;
            };
        };
        Reaction: {
            emoji: string;
            /** Format: int64 */
            count: number;
            amount: string;
            mine: boolean;
            /** @description The first five users who reacted */
            names: string[];
        };
        Recognition: {
            /** Format: int64 */
            receivedCount: number;
            receivedAmount: string;
            /** Format: int64 */
            givenCount: number;
            /** @description The received bonuses */
            values: components["schemas"]["ValueTotal"][];
        };
        RedeemedReward: {
            id: string;
            name: string;
            emoji: string;
        };
        Redemption: {
            id: string;
            reward: components["schemas"]["RedeemedReward"];
            user: components["schemas"]["Person"];
            price: string;
            note: string;
            /** Format: int64 */
            atMs: number;
            /** @enum {string} */
            status: "paying" | "failed" | "open" | "fulfilled" | "refunding" | "refunded";
            reason: string;
            refundFailure: string;
            /** @enum {string} */
            state: "sending" | "done" | "failed";
            /** @description Why the payment has failed or still waits */
            failure: string;
            transaction: string;
        };
        RedemptionPage: {
            items: components["schemas"]["Redemption"][];
            /** @description The value of 'after' for the next page; empty on the last one */
            next: string;
        };
        /** @description The rejected requests of one hour, reason and user */
        Rejection: {
            what: string;
            /** @description Empty if unknown */
            by: string;
            /**
             * Format: int64
             * @description At least this many
             */
            count: number;
            /**
             * Format: int64
             * @description The time of the latest one
             */
            atMs: number;
        };
        Report: {
            by: components["schemas"]["Person"];
            reason: string;
            /** Format: int64 */
            atMs: number;
        };
        ReportedPost: {
            post: components["schemas"]["Post"];
            /** @description The first 50 */
            reports: components["schemas"]["Report"][];
            /** Format: int64 */
            reportCount: number;
            /** @enum {string} */
            outcome: "" | "hidden" | "dismissed";
            /** @description Why the post is hidden */
            reason: string;
        };
        ReportedPostPage: {
            items: components["schemas"]["ReportedPost"][];
            /** @description The value of 'after' for the next page; empty on the last one */
            next: string;
        };
        Reversal: {
            /** @enum {string} */
            kind: "bonus" | "transfer" | "mint" | "burn";
            from: components["schemas"]["Person"] | null;
            to: components["schemas"]["Person"] | null;
            amount: string;
            possible: boolean;
            problem: string;
            needsApproval: boolean;
            reversed: boolean;
        };
        Reward: {
            id: string;
            name: string;
            description: string;
            emoji: string;
            picture: string;
            price: string;
            /** @description null if it is unlimited */
            stock: number | null;
            active: boolean;
        };
        RewardPage: {
            items: components["schemas"]["Reward"][];
            /** @description The value of 'after' for the next page; empty on the last one */
            next: string;
        };
        ScheduleChange: {
            amount: string;
            /** @enum {string} */
            interval: "off" | "weekly" | "monthly";
            /**
             * Format: int64
             * @description The next renewal, or 0 if the schedule is off
             */
            renewsMs: number;
            /** Format: int64 */
            lastRenewalMs: number;
            /** Format: int64 */
            users: number;
            /** @description For one period */
            total: string;
            /**
             * Format: int64
             * @description The number of users whose allowance is being set
             */
            pending: number;
            /** @description Why some of them wait for a retry */
            failure: string;
            /** @enum {string} */
            state: "done";
        };
        Scim: {
            enabled: boolean;
            path: string;
            /** Format: int64 */
            createdMs: number;
            createdBy: components["schemas"]["Person"] | null;
            /** Format: int64 */
            lastRequestMs: number;
            /** Format: int64 */
            users: number;
            /** Format: int64 */
            groups: number;
        };
        SlackIntegration: {
            configured: boolean;
            commands: boolean;
            channel: string;
        };
        Start: {
            coin: components["schemas"]["Coin"];
            /** @enum {string} */
            logIn: "demo" | "openid" | "none";
            /** @description In demo mode, the users as whom a visitor can log in */
            people: components["schemas"]["Person"][];
        };
        Status: {
            /** @description True if a node responds */
            ledger: boolean;
            /** @description Why the wallet cannot read the chain */
            problem: string;
            /** Format: int64 */
            block: number;
            /** Format: int64 */
            indexedBlock: number;
            /** @description True if the history lacks recent blocks */
            behind: boolean;
            /** Format: int64 */
            blocksBehind: number;
            /**
             * Format: int64
             * @description The number of pending payments
             */
            waiting: number;
            /**
             * Format: int64
             * @description The age of the oldest
             */
            waitingMs: number;
            waitingReason: string;
            version: string;
        };
        TestEmail: {
            to: string;
            /** @enum {string} */
            state: "sending" | "done" | "failed";
            failure: string;
        };
        Token: {
            name: string;
            /** @description Separated by spaces */
            scopes: string;
            /** Format: int64 */
            atMs: number;
            /**
             * Format: int64
             * @description 0 means never
             */
            expiresMs: number;
        };
        Unread: {
            /**
             * Format: int64
             * @description Among the newest 1,000
             */
            unread: number;
        };
        UserChange: {
            id: string;
            /** @enum {string} */
            kind: "merge" | "admin" | "address";
            email: string;
            proposer: components["schemas"]["Person"];
            user: components["schemas"]["Person"];
            into: components["schemas"]["Person"] | null;
            /** Format: int64 */
            atMs: number;
        };
        UserDetails: {
            id: string;
            name: string;
            email: string;
            emailVerified: boolean;
            /** @enum {string} */
            role: "user" | "auditor" | "admin";
            roleSource: string;
            active: boolean;
            address: string;
            mergedInto: string;
            department: string;
            /** @description The pronunciation of the name */
            reading: string;
            /** @description A path, or empty */
            picture: string;
            /** @description True if SCIM manages the department */
            managed: boolean;
            balance: string;
            toGiveAway: string;
        };
        ValueTotal: {
            value: string;
            /** Format: int64 */
            count: number;
            amount: string;
        };
        Webhook: {
            id: string;
            url: string;
            events: string[];
            /** Format: int64 */
            createdMs: number;
            /** Format: int64 */
            pending: number;
            /**
             * Format: int64
             * @description In the last 30 days
             */
            failed: number;
            lastError: string;
            /** @description The signing secret, which is shown only once */
            secret?: string;
        };
        WebhookPage: {
            items: components["schemas"]["Webhook"][];
            /** @description The value of 'after' for the next page; empty on the last one */
            next: string;
        };
    };
    responses: never;
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type Account = components['schemas']['Account'];
export type Allowance = components['schemas']['Allowance'];
export type AllowanceOverride = components['schemas']['AllowanceOverride'];
export type AllowanceOverridePage = components['schemas']['AllowanceOverridePage'];
export type AllowancePreview = components['schemas']['AllowancePreview'];
export type AllowanceSchedule = components['schemas']['AllowanceSchedule'];
export type Audit = components['schemas']['Audit'];
export type AuditEvent = components['schemas']['AuditEvent'];
export type ChatCode = components['schemas']['ChatCode'];
export type ChatLink = components['schemas']['ChatLink'];
export type ChatMessage = components['schemas']['ChatMessage'];
export type Coin = components['schemas']['Coin'];
export type Company = components['schemas']['Company'];
export type CompanyValue = components['schemas']['CompanyValue'];
export type Department = components['schemas']['Department'];
export type DepartmentPage = components['schemas']['DepartmentPage'];
export type DepartmentTotal = components['schemas']['DepartmentTotal'];
export type Duplicates = components['schemas']['Duplicates'];
export type EmailIntegration = components['schemas']['EmailIntegration'];
export type Entry = components['schemas']['Entry'];
export type Error = components['schemas']['Error'];
export type Imported = components['schemas']['Imported'];
export type Integrations = components['schemas']['Integrations'];
export type LimitUsage = components['schemas']['LimitUsage'];
export type Me = components['schemas']['Me'];
export type MonthTotal = components['schemas']['MonthTotal'];
export type NewToken = components['schemas']['NewToken'];
export type Nothing = components['schemas']['Nothing'];
export type Notification = components['schemas']['Notification'];
export type NotificationPage = components['schemas']['NotificationPage'];
export type NotificationSettings = components['schemas']['NotificationSettings'];
export type Outbox = components['schemas']['Outbox'];
export type Overview = components['schemas']['Overview'];
export type Paid = components['schemas']['Paid'];
export type Payment = components['schemas']['Payment'];
export type PaymentRequest = components['schemas']['PaymentRequest'];
export type PaymentRequestPage = components['schemas']['PaymentRequestPage'];
export type Payroll = components['schemas']['Payroll'];
export type PayrollDetails = components['schemas']['PayrollDetails'];
export type PayrollLine = components['schemas']['PayrollLine'];
export type Person = components['schemas']['Person'];
export type Post = components['schemas']['Post'];
export type PostPage = components['schemas']['PostPage'];
export type Profile = components['schemas']['Profile'];
export type Progress = components['schemas']['Progress'];
export type ProofOffer = components['schemas']['ProofOffer'];
export type Proposal = components['schemas']['Proposal'];
export type Reaction = components['schemas']['Reaction'];
export type Recognition = components['schemas']['Recognition'];
export type RedeemedReward = components['schemas']['RedeemedReward'];
export type Redemption = components['schemas']['Redemption'];
export type RedemptionPage = components['schemas']['RedemptionPage'];
export type Rejection = components['schemas']['Rejection'];
export type Report = components['schemas']['Report'];
export type ReportedPost = components['schemas']['ReportedPost'];
export type ReportedPostPage = components['schemas']['ReportedPostPage'];
export type Reversal = components['schemas']['Reversal'];
export type Reward = components['schemas']['Reward'];
export type RewardPage = components['schemas']['RewardPage'];
export type ScheduleChange = components['schemas']['ScheduleChange'];
export type Scim = components['schemas']['Scim'];
export type SlackIntegration = components['schemas']['SlackIntegration'];
export type Start = components['schemas']['Start'];
export type Status = components['schemas']['Status'];
export type TestEmail = components['schemas']['TestEmail'];
export type Token = components['schemas']['Token'];
export type Unread = components['schemas']['Unread'];
export type UserChange = components['schemas']['UserChange'];
export type UserDetails = components['schemas']['UserDetails'];
export type ValueTotal = components['schemas']['ValueTotal'];
export type Webhook = components['schemas']['Webhook'];
export type WebhookPage = components['schemas']['WebhookPage'];
export type $defs = Record<string, never>;
export type operations = Record<string, never>;
