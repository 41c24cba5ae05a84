import { createHash } from 'node:crypto';
import type { Definition } from '../../../../engine/api/apiextensions/customresourcedefinition/fields.ts';
import type { ApiRequest, ApiResponse } from '../../../../engine/api/Request.ts';
import { noSuchPath } from '../../../../engine/apiserver/status.ts';
import { buildDocument, publishedKinds, versionPath } from './buildDocument.ts';
import { encodeVersion2 } from './encodeVersion2.ts';

const PROTOBUF = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';

function documentAt(path: string, definitions: readonly Definition[]): object | undefined {
  const kinds = publishedKinds(definitions);
  if (path === '/openapi/v2') return buildDocument(2, kinds);
  if (path === '/openapi/v3' || path === '/openapi/v3/') {
    return {
      paths: Object.fromEntries(
        kinds.map(versionPath).map((p) => [p, { serverRelativeURL: `/openapi/v3/${p}` }]),
      ),
    };
  }
  const own = kinds.filter((k) => path === `/openapi/v3/${versionPath(k)}`);
  return own.length > 0 ? buildDocument(3, own) : undefined;
}

/** Serves the paths below `/openapi`. Documents are cached until a definition changes. */
export class OpenApi {
  readonly #cache = new Map<string, ApiResponse>();
  #versions = '';

  /** Handles a GET. */
  get({ path, headers }: ApiRequest, definitions: readonly Definition[]): ApiResponse {
    const versions = definitions.map((d) => d.metadata?.resourceVersion).join();
    if (versions !== this.#versions) this.#cache.clear();
    this.#versions = versions;
    const binary = path === '/openapi/v2' && headers?.['accept']?.includes('proto-openapi');
    const key = binary ? PROTOBUF : path;
    const cached = this.#cache.get(key);
    if (cached) return cached;
    const document = documentAt(path, definitions);
    if (!document) return noSuchPath();
    const body = binary ? encodeVersion2(document) : Buffer.from(JSON.stringify(document));
    const ETag = `"${createHash('sha256').update(body).digest('hex')}"`;
    const response = {
      code: 200,
      headers: { 'Content-Type': binary ? PROTOBUF : 'application/json', ETag, Vary: 'Accept' },
      body,
    };
    this.#cache.set(key, response);
    return response;
  }
}
