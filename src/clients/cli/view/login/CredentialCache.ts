import type { Login } from './loadLogin.ts';
import type { Credential } from './obtainCredential.ts';
import { obtainCredential } from './obtainCredential.ts';

/** While logins fail or the server refuses them, this is the time between two of them. */
const RETRY_MS = 10_000;

/** Shares one login between all requests, also a failed one, so that they do not each run the plugin. */
export class CredentialCache {
  readonly #login: Login;
  readonly #warn: (text: string) => void;
  readonly #stop = new AbortController();
  #pending: Promise<Credential> | undefined;
  /** The result of `#pending`, until the server refuses it. */
  #accepted: Credential | undefined;
  #expiresAt = 0;
  #earliestRenewal = 0;
  #warned = '';

  /** Only `warn` learns why a login has failed, since a plugin's output may contain a credential. */
  constructor(login: Login, warn: (text: string) => void) {
    this.#login = login;
    this.#warn = warn;
  }

  /** Returns the credential, after logging in if there is none or it has expired. */
  current(): Promise<Credential> {
    if (!this.#pending || Date.now() >= this.#expiresAt) this.#pending = this.#logIn();
    return this.#pending;
  }

  /** Makes a credential expire that the server has answered with 401. */
  noteRefusal(credential: Credential): void {
    if (credential !== this.#accepted) return;
    this.#accepted = undefined;
    this.#expiresAt = Math.min(this.#expiresAt, this.#earliestRenewal);
    this.#earliestRenewal = Math.max(this.#expiresAt, Date.now()) + RETRY_MS;
  }

  /** Stops a plugin that is still running. */
  close(): void {
    this.#stop.abort();
  }

  async #logIn(): Promise<Credential> {
    this.#expiresAt = Infinity;
    this.#accepted = undefined;
    try {
      const { credential, expiresAt } = await obtainCredential(this.#login, this.#stop.signal);
      this.#expiresAt = Math.max(expiresAt, Date.now() + RETRY_MS);
      this.#accepted = credential;
      this.#warned = '';
      return credential;
    } catch (error) {
      this.#expiresAt = Date.now() + RETRY_MS;
      // The message of JSON.parse quotes the output, which may be a token.
      const reason =
        error instanceof SyntaxError
          ? 'its command printed no credential'
          : (error as Error).message;
      const text = `login: ${reason.trim()}`;
      if (text !== this.#warned && !this.#stop.signal.aborted) this.#warn(text);
      this.#warned = text;
      throw new Error('the login failed; the terminal says why', { cause: error });
    }
  }
}
