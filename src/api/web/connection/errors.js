// The two ways in which a call of the client can end without a result.

/** Sluice has refused the call, and it will never take effect. Another attempt needs a new key. */
export class Refusal extends Error {
  /** @param {{status: number, code: string, detail: string, [field: string]: any}} problem */
  constructor(problem) {
    super(problem.detail);
    this.name = 'Refusal';
    this.status = problem.status;
    this.code = problem.code;
    /** The whole problem document, with fields such as `seats` and `item`. */
    this.problem = problem;
  }
}

/** The call may have taken effect, or may still do so. Repeat it with the same arguments and `key`. */
export class OutcomeUnknown extends Error {
  /**
   * @param {{code: string, message: string}} cause
   * @param {string} [key]
   */
  constructor(cause, key) {
    super(`The outcome is unknown: ${cause.message}`);
    this.name = 'OutcomeUnknown';
    this.cause = cause;
    /** ABORTED, OFFLINE, or the code of Sluice's last response. */
    this.code = cause.code;
    this.key = key;
  }
}
