import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import { KeyObject } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage, RequestListener } from 'node:http';
import { createServer as createPlainServer } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo, Server } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { TLSSocket } from 'node:tls';
import { stringify } from 'yaml';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };

interface Issued {
  readonly name: string;
  readonly privateKey: CryptoKey;
  readonly cert: string;
  readonly key: string;
}

/** Creates a certificate. One without hosts is an authority, and one without an issuer is a root. */
async function issue(
  name: string,
  issuer?: Issued,
  hosts?: x509.JsonGeneralName[],
): Promise<Issued> {
  const { publicKey, privateKey } = await crypto.subtle.generateKey(ALGORITHM, true, [
    'sign',
    'verify',
  ]);
  const certificate = await x509.X509CertificateGenerator.create({
    subject: `CN=${name}`,
    issuer: `CN=${issuer?.name ?? name}`,
    publicKey,
    signingKey: issuer?.privateKey ?? privateKey,
    signingAlgorithm: ALGORITHM,
    notBefore: new Date(Date.now() - 3_600_000),
    extensions: [
      hosts
        ? new x509.SubjectAlternativeNameExtension(hosts)
        : new x509.BasicConstraintsExtension(true),
    ],
  });
  const key = String(KeyObject.from(privateKey).export({ type: 'pkcs8', format: 'pem' }));
  return { name, privateKey, cert: `${certificate.toString('pem')}\n`, key };
}

const answerEmpty: RequestListener = (_, response) => void response.end('{}');

/**
 * An empty API server on loopback, with HTTPS and plain HTTP, and a folder for kubeconfigs.
 * Its certificate is valid for 127.0.0.1 and `api.test`, and is signed by an intermediate authority.
 */
export class MockApi {
  readonly folder = mkdtempSync(join(tmpdir(), 'kubarium-login-'));
  /** The requests since `reset`. `client` is the name in the client's certificate. */
  readonly requests: (Pick<IncomingMessage, 'url' | 'headers'> & { readonly client: unknown })[] =
    [];
  readonly certificates: Readonly<Record<'root' | 'intermediate' | 'server' | 'client', Issued>>;
  answer = answerEmpty;
  readonly #secure: Server;
  readonly #plain: Server;

  private constructor(certificates: MockApi['certificates']) {
    this.certificates = certificates;
    const { server, intermediate } = certificates;
    const listener: RequestListener = (request, response) => {
      const client = (request.socket as Partial<TLSSocket>).getPeerCertificate?.().subject?.CN;
      this.requests.push({ url: request.url, headers: request.headers, client });
      this.answer(request, response);
    };
    const identity = { cert: server.cert + intermediate.cert, key: server.key };
    this.#secure = createServer(
      { ...identity, requestCert: true, rejectUnauthorized: false },
      listener,
    );
    this.#plain = createPlainServer(listener);
  }

  static async start(): Promise<MockApi> {
    const root = await issue('root');
    const intermediate = await issue('intermediate', root);
    const server = await issue('server', intermediate, [
      { type: 'ip', value: '127.0.0.1' },
      { type: 'dns', value: 'api.test' },
    ]);
    const client = await issue('jane', root, [{ type: 'dns', value: 'jane.test' }]);
    const api = new MockApi({ root, intermediate, server, client });
    for (const listener of [api.#secure, api.#plain])
      await once(listener.listen(0, '127.0.0.1'), 'listening');
    return api;
  }

  get url(): string {
    return `https://127.0.0.1:${(this.#secure.address() as AddressInfo).port}`;
  }

  get plainUrl(): string {
    return `http://127.0.0.1:${(this.#plain.address() as AddressInfo).port}`;
  }

  /** Returns a working kubeconfig as YAML, with changes to its cluster and with its user. */
  kubeconfig(changes: object = {}, user: object = { token: 'good' }): string {
    const authority = btoa(this.certificates.root.cert);
    const cluster = { server: this.url, 'certificate-authority-data': authority, ...changes };
    return stringify({
      'current-context': 'own',
      clusters: [{ name: 'own', cluster }],
      users: [{ name: 'own', user }],
      contexts: [{ name: 'own', context: { cluster: 'own', user: 'own' } }],
    });
  }

  /** Writes a file below the folder and returns its path. */
  write(name: string, content: string | Uint8Array): string {
    const path = join(this.folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
    return path;
  }

  reset(): void {
    this.requests.length = 0;
    this.answer = answerEmpty;
  }

  stop(): void {
    this.#secure.close();
    this.#plain.close();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
