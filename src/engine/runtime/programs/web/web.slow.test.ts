import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../../../tooling/testing/PodLab.ts';

let lab: PodLab;

/** Starts a server with one configuration file and pages at /www. */
async function serve(name: string, conf: string, more = ''): Promise<void> {
  const [image, directory] =
    name === 'apache' ? ['httpd', '/usr/local/apache2/conf'] : ['nginx', '/etc/nginx/conf.d'];
  await lab.configure(name, { 'httpd.conf': conf });
  await lab.start(
    name,
    `{ image: ${image}, volumeMounts: [{ name: c, mountPath: ${directory} }, { name: w, mountPath: /www }], ${more} }`,
    `restartPolicy: Never, volumes: [{ name: c, configMap: { name: ${name} } }, { name: w, configMap: { name: www } }]`,
  );
}

const NGINX = String.raw`
upstream pool { server echo:80; }
server {
  listen 8080;
  root /www;
  location = /exact { return 200 "exact $arg_a"; }
  location /empty { return 204; }
  location /a { return 200 'short'; }
  location /a/b { return 200 'long'; }
  location ^~ /static/ { alias /www/; }
  location ~* \.TXT$ { return 200 'expression'; }
  location /old { rewrite ^/old/(.*)$ /$1 last; }
  location /moved { return 301 /new; }
  location /app { try_files $uri $uri/ /index.html; }
  location /whole { proxy_pass http://echo; }
  location /api/ { proxy_pass http://pool/v2/; proxy_set_header X-Real-IP $remote_addr; }
  location /cut { rewrite ^/cut(.*) $1 break; proxy_pass http://echo; }
  location /down { proxy_pass http://127.0.0.1:1; }
  location /self { proxy_pass http://127.0.0.1:8080; }
  location /loop { rewrite ^ /loop last; }
  location /admin { allow 192.168.0.0/16; deny all; }
  location /gone { error_page 404 /index.html; }
  location /if { if ($arg_a = "1") { return 418; } return 200; }
  location /php { fastcgi_pass 127.0.0.1:9000; }
}
server { listen 8080; server_name *.example.com; return 200 $host; }`;

const APACHE = `Listen 81
DocumentRoot "/www"
Alias /files /www
Redirect permanent /moved http://example.com/new
RewriteEngine on
RewriteRule ^/old/(.*)$ /$1 [L]
<Location "/api/">
  ProxyPass "http://echo/v2/"
</Location>`;

beforeAll(async () => {
  lab = await PodLab.create();
  await lab.kubectl('run echo --image=traefik/whoami --port=80 --expose');
  await lab.configure('www', { 'index.html': 'home', 'n.txt': 'note' });
  await serve(
    'site',
    NGINX,
    'readinessProbe: { httpGet: { port: 8080, path: /whole }, periodSeconds: 3 }',
  );
  await serve('apache', APACHE);
});

describe('[KU66] nginx', () => {
  it.each([
    ['/', '200 home'],
    ['/nothing', /^404/],
    ['/exact?a=1', '200 exact 1'],
    ['/empty', /^204$/],
    ['/ab', '200 short'],
    ['/a/b/c', '200 long'],
    ['/a/b/n.txt', '200 expression'],
    ['/static/n.txt', '200 note'],
    ['/old/exact?a=2', '200 exact 2'],
    ['/moved', /^301/],
    ['/app/users/1', '200 home'],
    ['/whole/x?q=1', /GET \/whole\/x\?q=1 .*Host: echo/s],
    ['/api/x', /GET \/v2\/x .*X-Real-IP: 10\./s],
    ['/api', /^301/],
    ['/cut/x', 'GET /x '],
    ['/down', /^502/],
    ['/self', /^502/],
    ['/loop', /^500/],
    ['/admin', /^403/],
    ['/gone', '404 home'],
    ['/if?a=1', /^418/],
    ['/if', /^200$/],
    ['/php', '501 not modelled: fastcgi_pass'],
  ])('answers %s with %s', async (path, expected) => {
    expect(await lab.get('site', `:8080${path}`)).toMatch(expected);
  });

  it('selects the server by port and name, and passes a probe on', async () => {
    expect(await lab.get('site')).toBe('000');
    expect(await lab.get('site', ':8080', "-H 'Host: a.example.com'")).toBe('200 a.example.com');
    expect(await lab.kubectl('get pod site')).toContain('1/1');
    expect(await lab.events('site')).toContain('not modelled: nginx directives fastcgi_pass');
  });

  it.each([
    ['brace', 'server {', 'unexpected end of file, expecting "}"'],
    [
      'slip',
      'server {\nlistn 80; }',
      'unknown directive "listn" in /etc/nginx/conf.d/httpd.conf:2',
    ],
    ['semicolon', 'server { listen 80\nroot /a; }', 'invalid parameter "root"'],
    ['context', 'events {}', '"events" directive is not allowed here'],
    ['circle', 'include conf.d/*.conf;', 'too many included files'],
    [
      'name',
      'server { location / { proxy_pass http://api:80; } }',
      'host not found in upstream "api"',
    ],
  ])('exits for a wrong %s', async (name, conf, error) => {
    await serve(name, conf);
    await lab.cluster.advance('10s');
    expect(await lab.kubectl(`logs ${name}`)).toContain(error);
    expect(await lab.field(name, '.status.phase')).toBe('Failed');
  });

  it('uses a changed configuration only after a reload, and exits at -s quit', async () => {
    await serve('reload', 'server { return 200 one; }');
    await lab.configure('reload', { 'httpd.conf': 'server { return 200 two; }' });
    await lab.cluster.advance('90s');
    expect(await lab.get('reload')).toBe('200 one');
    await lab.kubectl('exec reload -- nginx -s reload');
    expect(await lab.get('reload')).toBe('200 two');
    await lab.kubectl('exec reload -- nginx -s quit');
    await lab.cluster.advance('5s');
    expect(await lab.field('reload', '.status.phase')).toBe('Succeeded');
  });

  it('writes its log into a volume at /var/log/nginx', async () => {
    const container = '{ image: nginx, volumeMounts: [{ name: l, mountPath: /var/log/nginx }] }';
    await lab.start('logs', container, 'volumes: [{ name: l, emptyDir: {} }]');
    await lab.get('logs', '/x');
    expect(await lab.sh('logs', 'cat /var/log/nginx/access.log')).toContain(
      '+0000] "GET /x HTTP/1.1" 404',
    );
  });
});

describe('[KU66] httpd', () => {
  it.each([
    [':80/', '000'],
    [':81/', '200 home'],
    [':81/files/n.txt', '200 note'],
    [':81/old/n.txt', '200 note'],
    [':81/moved/a', /^301/],
    [':81/api/x', 'GET /v2/x '],
    [':81/nothing', '<h1>Not Found</h1>'],
  ])('answers %s with %s', async (target, expected) => {
    expect(await lab.get('apache', target)).toMatch(expected);
  });
});
