import type { HttpResponse } from './PodServers.ts';
import { reasonPhrase } from './reasonPhrase.ts';

/**
 * Returns nginx's built-in page for a status.
 * Models: nginx src/http/ngx_http_special_response.c
 */
export function nginxPage(status: number): HttpResponse {
  const title = `${status} ${reasonPhrase(status, 'nginx')}`.trimEnd();
  const lines = [
    '<html>',
    `<head><title>${title}</title></head>`,
    '<body>',
    `<center><h1>${title}</h1></center>`,
    '<hr><center>nginx</center>',
    '</body>',
    '</html>',
    '',
  ];
  return { status, server: 'nginx', body: lines.join('\n') };
}
