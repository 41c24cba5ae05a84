import { describe, expect, it } from 'vitest';
import { BuildLab } from '../../../tooling/testing/BuildLab.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';

const LOCAL = ' of 127.0.0.1';
const ASSUMED = '';

/** A base image, a command, a file with its content, the port, and variables. */
const CASES: readonly (readonly [string, string, string, string, string, string?])[] = [
  [
    'node',
    'node a.js',
    'a.js',
    '// app.listen(1)\nconst port = process.env.PORT || 3000;\napp.listen(port, () => {})',
    '3000',
  ],
  [
    'node',
    'node a',
    'a.js',
    "app.listen(parseInt(process.env.PORT ?? '3000', 10))",
    '81',
    'PORT=81',
  ],
  ['node', 'node a.js', 'a.js', 'app.listen(3000)', '3000', 'PORT=81'],
  [
    'node',
    'node a.js',
    'a.js',
    "const host = '127.0.0.1'\nserver.listen(3000, host)",
    `3000${LOCAL}`,
  ],
  ['node', 'node a.js', 'a.js', "require('fastify')().listen({ port: 3000 })", `3000${LOCAL}`],
  ['node', 'node a.js', 'a.js', 'app.listen(config.port || 3000)', ASSUMED],
  ['node', 'node a.js', 'a.js', 'app.listen(3000 + 1)', ASSUMED],
  ['node', 'node a.js', 'a.js', 'let a = b\nlet b = a\napp.listen(a)', ASSUMED],
  ['node', 'npm run dev', 'package.json', '{"scripts": {"dev": "vite"}}', `5173${LOCAL}`],
  ['node', 'npm run dev -- --host', 'package.json', '{"scripts": {"dev": "vite"}}', '5173'],
  ['node', 'serve -s build -l 81', 'a.js', '', '81'],
  [
    'python',
    'python a.py',
    'a.py',
    'import flask\nRedis(port=6379)\napp.run(debug=True)',
    `5000${LOCAL}`,
  ],
  [
    'python',
    'python a.py',
    'a.py',
    'import flask\nport = int(os.environ.get("PORT", 81))\napp.run(host="0.0.0.0", port=port)',
    '81',
  ],
  ['python', 'python a.py', 'a.py', 'HTTPServer(("", 81), Handler)', '81'],
  [
    'python',
    'flask run',
    'app.py',
    'import flask\napp.run(port=81)',
    '5000',
    'FLASK_RUN_HOST=0.0.0.0',
  ],
  ['python', 'gunicorn a:app', 'a.py', '', `8000${LOCAL}`],
  ['python', 'gunicorn a:app', 'gunicorn.conf.py', 'bind = "0.0.0.0:81"', '81'],
  ['python', 'python manage.py runserver 81', 'manage.py', '', `81${LOCAL}`],
  [
    'golang',
    'go run .',
    'a.go',
    'port := os.Getenv("PORT")\nif port == "" {\n\tport = "81"\n}\nhttp.ListenAndServe(":"+port, nil)',
    '81',
  ],
  [
    'golang',
    'go run .',
    'a.go',
    'p := flag.Int("p", 81, "")\ns := &http.Server{\nAddr: fmt.Sprintf("localhost:%d", *p),\n}',
    `81${LOCAL}`,
  ],
  [
    'rust',
    'cargo watch',
    'a.rs',
    'let addr = SocketAddr::from(([127, 0, 0, 1], 81));\nServer::bind(&addr)',
    `81${LOCAL}`,
  ],
  ['maven', 'java A', 'A.java', 'HttpServer.create(new InetSocketAddress(81), 0);', '81'],
  [
    'maven',
    'java A',
    'application.properties',
    'server.port=81\nserver.address=127.0.0.1',
    `82${LOCAL}`,
    'SERVER_PORT=82',
  ],
  ['ruby', 'ruby a.rb', 'a.rb', "require 'sinatra'", `4567${LOCAL}`],
  ['ruby', 'rails server -b 0.0.0.0', 'config/puma.rb', 'port ENV.fetch("PORT") { 81 }', '81'],
  [
    'node',
    'node a.js',
    'a.js',
    'const { PORT = 3000 } = process.env\napp.listen(PORT)',
    '81',
    'PORT=81',
  ],
  ['node', 'node a.js', 'a.js', 'let p = 80\nif (secure) p = 443\napp.listen(p)', ASSUMED],
  ['maven', 'java A', 'A.java', 'import static spark.Spark.*;\nport(81);', '81'],
  ['node', 'node a.js', 'a.js', 'app.listen(process.env.A || b ? 80 : 81)', ASSUMED],
  [
    'node',
    `node -e 'dotenv.config({ path: "a.env" }); app.listen(process.env.PORT || 80)'`,
    'a.env',
    'PORT=81',
    '81',
  ],
  [
    'python',
    'python a.py',
    'a.py',
    'port = 80\ndef run(port):\n  HTTPServer(("", port), H)',
    ASSUMED,
  ],
  ['python', 'python a.py', 'a.py', 'start_http_server(82)\nHTTPServer(("", 81), H)', '81, 82'],
  [
    'golang',
    'go run .',
    'a.go',
    'import "gin-gonic"\ngo hub.Run()\nhttp.ListenAndServe(":81", r)',
    ASSUMED,
  ],
  ['ruby', 'ruby a.rb', 'a.rb', "require 'sinatra'\nset bind: '0.0.0.0', port: 81", ASSUMED],
  ['ruby', 'puma -e production', 'config/puma/production.rb', 'port 81', '81'],
  [
    'maven',
    'java A',
    'application.yml',
    'a: 1\n---\nspring.profiles: dev\nserver.port: 81',
    ASSUMED,
  ],
  [
    'golang',
    'go run .',
    'a.go',
    'import _ "net/http/pprof"\nfunc main() {\ngo http.ListenAndServe(":81", nil)\nweb.Run()\n}',
    ASSUMED,
  ],
  [
    'golang',
    'go run .',
    'a.go',
    'import _ "net/http/pprof"\nfunc main() {\nhttp.ListenAndServe(":81", nil)\n}',
    '81',
  ],
  ['python', 'python a.py', 'a.py', 'import flask\nimport dash\napp.run(host="0.0.0.0")', ASSUMED],
  ['python', 'python a.py', 'a.py', 'import flask\nimport dash\napp.run_server(port=81)', '81'],
  ['python', 'gunicorn -b :$P a:app', 'a.py', '', '81', 'P=81'],
  ['php', 'php -S 0.0.0.0:81', 'index.php', '', '81'],
];

const nodeProject = (code: string) => ({
  Dockerfile: 'FROM node\nCOPY a.js .\nCMD ["node", "a.js"]',
  'a.js': code,
});

describe('[KU161] the stand-in of a built image', () => {
  it.each(CASES)(
    '%s: %s with %s %j',
    async (...[base, command, path = '', text = '', port = '', env = 'A=1']) => {
      const lab = new BuildLab();
      await lab.build({
        Dockerfile: `FROM ${base}\nWORKDIR /app\nCOPY . .\nCMD ${command}`,
        [path]: text,
      });
      const served = await lab.serve(Number.parseInt(port) || 7, `-e ${env}`);
      expect(served).toContain(port ? `on port ${port} (according to` : 'Port 7 is assumed');
      expect(served.startsWith('curl: ')).toBe(port.endsWith(LOCAL));
    },
  );

  it.each([
    ['', '', '80 (according'],
    ['require("dotenv").config()', '', '81 (according'],
    ['require("dotenv")', '', '7 (assumed'],
    ['require("./b")', 'require("dotenv").config()', '7 (assumed'],
  ])('applies .env only if it is plainly loaded: %j', async (start, other, port) => {
    const lab = new BuildLab();
    await lab.build({
      Dockerfile: 'FROM node\nWORKDIR /app\nCOPY . .\nCMD node a.js',
      'package.json': '{"dependencies": {"dotenv": "16"}}',
      '.env': 'PORT=81',
      'a.js': `${start}\napp.listen(process.env.PORT || 80)`,
      'b.js': other,
    });
    expect(await lab.serve(7)).toContain(`on port ${port}`);
  });

  it.each([
    'uvicorn a:app --port $PORT',
    'gunicorn --bind=:${PORT} a:app',
    'django-admin runserver $PORT',
  ])('fails with %s in the exec form', async (line) => {
    const lab = new BuildLab();
    await lab.build({
      Dockerfile: `FROM python\nRUN pip install a\nENV PORT=81\nCMD ${JSON.stringify(line.split(' '))}`,
    });
    expect(await lab.serve(81)).toMatch(/^curl: [^]*is not a valid port/);
  });

  it('fails if its main file is missing', async () => {
    const lab = new BuildLab();
    await lab.build(nodeProject(''));
    expect(await lab.run('docker run app:1 node b.js')).toBe(
      "Error: Cannot find module '/b.js'\n[exit 1]",
    );
  });

  it('ends under docker run if nothing suggests a server', async () => {
    const lab = new BuildLab();
    await lab.build(nodeProject('console.log(1)'));
    expect(await lab.run('docker run app:1')).toMatch(/exit 0 is assumed\)\n$/);
  });

  it('completes in a Job, although its source can also serve', async () => {
    const lab = new BuildLab();
    await lab.build(nodeProject('app.listen(3000)'));
    await lab.run(
      'minikube image load app:1; kubectl create job a --image=app:1 -- node a.js migrate',
    );
    expect(await lab.run('sleep 20; kubectl get jobs')).toContain('Complete');
  });

  it.each([
    ['3000', 'target-port-closed'],
    ['80, "localhost"', 'listens-on-loopback'],
  ])('is diagnosed if a Service for port 80 misses listen(%s)', async (address, problem) => {
    const world = new LessonWorld();
    await world.order({ ask: 'start', config: scenarioConfig('default', 1), paused: true });
    await world.run(
      `echo 'app.listen(${address})' > a.js; printf 'FROM node\\nCOPY a.js .\\nCMD node a.js' > Dockerfile; minikube image build -t app:1 .`,
    );
    await world.run(
      'kubectl create deployment app --image=app:1 --port=80; kubectl expose deployment app',
    );
    await world.advance(60);
    expect(JSON.stringify(await world.order({ ask: 'problems' }))).toContain(problem);
  });

  it('ignores a wrong containerPort, and shows a rolling update', async () => {
    const lab = new BuildLab();
    await lab.build(nodeProject('app.listen(3000)'), '-t me/app:1');
    await lab.build(nodeProject('app.listen(80)'), '-t me/app:2');
    await lab.run(`minikube image load me/app:1; minikube image load me/app:2
      kubectl create deployment app --image=me/app:1 --port=80; kubectl expose deployment app --type=LoadBalancer`);
    const request = 'sleep 45; curl -sS localhost';
    expect(await lab.run(request)).toContain('curl: (');
    await lab.run('kubectl set image deployment/app app=me/app:2');
    const page = await lab.run(request);
    expect(page).toContain('Stand-in for me/app:2 in Pod app-');
    expect(await lab.run('kubectl get pods -o jsonpath={..imageID}')).toContain(
      /sha256:\w+/.exec(page)![0],
    );
  });
});
