import { escapeHtml } from '../../go/escapeHtml.ts';
import type { Files } from '../../shell/Files.ts';
import { baseName } from '../../shell/paths.ts';
import { FileError } from '../../shell/ToolError.ts';
import { decodePercent, splitTarget } from '../../network/sockets/requestTarget.ts';
import { bind, failure, filesOf, GO_DEFAULT } from './common.ts';
import { parseGoFlags } from './goFlags.ts';
import { badPort, goBadRequest, goText } from './goServer.ts';
import type { Model, Reply } from './Program.ts';

const HEADERS = {
  'Access-Control-Allow-Credentials': 'true',
  'Access-Control-Allow-Headers':
    'DNT,X-Mx-ReqToken,Keep-Alive,User-Agent,X-Requested-With,Cache-Control,Content-Type',
  'Access-Control-Allow-Methods': 'GET, POST, OPTIONS',
  'Access-Control-Allow-Origin': '*',
  'Cache-Control': 'private',
};

const TYPES = new Map(
  Object.entries({
    css: 'text/css; charset=utf-8',
    html: 'text/html; charset=utf-8',
    jpg: 'image/jpeg',
    js: 'text/javascript; charset=utf-8',
    json: 'application/json',
    svg: 'image/svg+xml',
  }),
);

const LISTING_HEAD = '<!doctype html>\n<meta name="viewport" content="width=device-width">\n';

function page(status: number, body: string, type?: string): Reply {
  return goText(body, status, { ...HEADERS, ...(type && { 'Content-Type': type }) });
}

function redirect(Location: string): Reply {
  return goText('', 301, { ...HEADERS, Location });
}

function listing(files: Files, folder: string): Reply {
  const links = files.list(folder).map((name) => {
    const slash = files.find(folder + name, false)?.kind === 'directory' ? '/' : '';
    const shown = escapeHtml(name);
    return `<a href="${encodeURI(name)}${slash}">${shown}${slash}</a>\n`;
  });
  return page(200, `${LISTING_HEAD}<pre>\n${links.join('')}</pre>\n`);
}

function serveFile(files: Files, target: string): Reply {
  const [encoded, query] = splitTarget(target);
  const path = decodePercent(encoded);
  const search = query && `?${query}`;
  if (path.endsWith('/index.html')) return redirect(`./${search}`);
  const node = files.find(path.replace(/(.)\/$/, '$1'));
  if (!node) return page(404, '404 page not found\n');
  const isFolder = node.kind === 'directory';
  if (isFolder !== path.endsWith('/'))
    return redirect((isFolder ? `${baseName(encoded)}/` : `../${baseName(encoded)}`) + search);
  const file = isFolder ? `${path}index.html` : path;
  if (isFolder && !files.find(file)) return listing(files, path);
  return page(200, files.read(file), TYPES.get(file.split('.').at(-1)!));
}

/** Serves the container's files. Models: test/images/agnhost/test-webserver, net/http FileServer */
export const agnhostWebserver: Model = {
  start({ argv }, host) {
    const flags = parseGoFlags(argv, { port: 80 });
    if (typeof flags === 'string') return failure(flags, { is: 'argumentInvalid' });
    const server = { model: 'agnhost-webserver', sockets: [{ port: flags.port }] };
    return badPort(host, flags.port) ?? bind(host, { onTerm: GO_DEFAULT, server });
  },
  respond(request, _, host) {
    try {
      return (
        goBadRequest(request) ?? { ...serveFile(filesOf(host), request.path), cacheable: true }
      );
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return page(403, '403 Forbidden\n');
    }
  },
};
