import { readFileSync, statSync } from 'node:fs';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { createServer } from 'node:http';
import { extname, join, normalize, sep } from 'node:path';
import { downloadBaseIn, MANUAL_POLICY, pagePolicy } from './csp.ts';

export const MEDIA_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.json': 'application/json',
  '.xml': 'application/xml',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.jpg': 'image/jpeg',
  '.gif': 'image/gif',
  '.webp': 'image/webp',
  '.woff2': 'font/woff2',
  '.ttf': 'font/ttf',
  '.webmanifest': 'application/manifest+json',
};

interface Found {
  readonly path: string;
  readonly etag: string;
}

/** The path and the query that a request names; undefined when they cannot be read. */
function parseTarget(target: string): { path: string; query: URLSearchParams } | undefined {
  const [path = '', query = ''] = target.split('?', 2);
  if (!path.startsWith('/') || path.startsWith('//')) return undefined;
  try {
    return { path: decodeURIComponent(path), query: new URLSearchParams(query) };
  } catch {
    return undefined;
  }
}

/** Returns the file at a path below a folder, or undefined if it is outside or not a file. */
function findFile(folder: string, path: string): Found | undefined {
  const file = normalize(join(folder, ['/', '/docs/'].includes(path) ? `${path}index.html` : path));
  if (!file.startsWith(folder + sep) || path.includes('\0')) return undefined;
  const s = statSync(file, { throwIfNoEntry: false });
  if (!s?.isFile()) return undefined;
  return { path: file, etag: `"${s.size.toString(36)}-${Math.floor(s.mtimeMs).toString(36)}"` };
}

function refuse(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { 'Content-Type': 'text/plain' });
  response.end(text);
}

function sendFile(request: IncomingMessage, response: ServerResponse, file: Found): void {
  // Vite writes a hash of the content into the names below `assets`.
  const hashed = file.path.includes(`${sep}assets${sep}`);
  response.setHeader('ETag', file.etag);
  response.setHeader('Cache-Control', hashed ? 'public, max-age=31536000, immutable' : 'no-cache');
  if (request.headers['if-none-match']?.split(/,\s*/).includes(file.etag)) {
    response.writeHead(304);
    response.end();
    return;
  }
  const content = readFileSync(file.path);
  response.setHeader('Content-Type', MEDIA_TYPES[extname(file.path)] ?? 'application/octet-stream');
  response.setHeader('Content-Length', content.length);
  response.end(request.method === 'HEAD' ? undefined : content);
}

function answer(folder: string, request: IncomingMessage, response: ServerResponse): void {
  const target = parseTarget(request.url ?? '');
  const framing = target?.query.has('embed') ? '' : "; frame-ancestors 'none'";
  const file = target && findFile(folder, target.path);
  // A browser applies both policies, so the header must allow what the page was built with.
  const base = file?.path.endsWith('.html') ? downloadBaseIn(readFileSync(file.path, 'utf8')) : '';
  const policy = target?.path.startsWith('/docs/') ? MANUAL_POLICY : pagePolicy(base);
  response.setHeader('Content-Security-Policy', policy + framing);
  response.setHeader('X-Content-Type-Options', 'nosniff');
  if (!target) return refuse(response, 400, 'malformed address');
  // The manual's relative links need the slash.
  if (target.path === '/docs') return void response.writeHead(302, { Location: 'docs/' }).end();
  if (!file) return refuse(response, 404, 'not found');
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    return refuse(response, 405, 'method not allowed');
  }
  sendFile(request, response, file);
}

/**
 * Serves the built page on loopback with the policy as a header.
 * Returns the server once it listens; `port` 0 takes any free one.
 */
export function servePage(folder: string, port: number): Promise<Server> {
  const server = createServer((request, response) => {
    try {
      answer(folder, request, response);
    } catch (error) {
      // A file that is replaced by a build while it is read, for example.
      process.stderr.write(`${request.url}: ${String(error)}\n`);
      if (!response.headersSent) refuse(response, 500, 'the file could not be read');
    }
  });
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}
