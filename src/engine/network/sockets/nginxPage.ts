import type { HttpResponse } from './PodServers.ts';

const TITLES: Readonly<Record<number, string>> = {
  400: '400 Bad Request',
  403: '403 Forbidden',
  404: '404 Not Found',
  500: '500 Internal Server Error',
  502: '502 Bad Gateway',
  503: '503 Service Temporarily Unavailable',
  504: '504 Gateway Time-out',
};

/**
 * Returns nginx's built-in page for a status.
 * Models: nginx src/http/ngx_http_special_response.c
 */
export function nginxPage(status: number): HttpResponse {
  const title = TITLES[status] ?? String(status);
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
