// The reasons for which the verifier rejects a policy or a proof. The folder `text` has a message for each one.

/** A stable name for one cause. A code that starts with `policy_` concerns the policy file. */
export type Code =
    | 'file_too_large'
    | 'file_unreadable'
    | 'file_count'
    | 'file_encoding'
    | 'policy_is_proof'
    | 'policy_syntax'
    | 'policy_key'
    | 'policy_key_type'
    | 'policy_duplicate_key'
    | 'policy_duplicate_name'
    | 'policy_unknown_name'
    | 'policy_threshold'
    | 'policy_too_large'
    | 'policy_quorum'
    | 'policy_no_log'
    | 'proof_is_policy'
    | 'proof_format'
    | 'proof_syntax'
    | 'checkpoint_syntax'
    | 'unknown_log'
    | 'log_signature_missing'
    | 'bad_signature'
    | 'quorum_not_met'
    | 'too_old'
    | 'future_time'
    | 'evidence_missing'
    | 'evidence_version'
    | 'evidence_syntax'
    | 'wrong_block'
    | 'not_included'
    | 'bad_transaction_proof'
    | 'bad_receipt_proof'
    | 'bad_account_proof'
    | 'bad_storage_proof'
    | 'transaction_type'
    | 'undecodable';

/** An expected failure. `values` fill the placeholders of the message, and may contain untrusted text. */
export class Rejection extends Error {
    constructor(
        readonly code: Code,
        readonly values: Record<string, string | number | bigint> = {},
    ) {
        super(code);
    }
}
