import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' });

const LECTURE = `id: views
title: Views
chapters:
  - title: One
    start:
      steps:
        - run: kubectl taint node worker-1 gpu=true:NoSchedule
        - run: kubectl create deployment web --image=nginx:1.27 --replicas=4
        - run: kubectl expose deployment web --port=80
        - run: kubectl run client --image=busybox:1.36 -- sleep 3600
        - wait: 30s
    steps:
      - { id: map, kind: tour, text: Map, light: [worker-1, zone-c], select: Node/worker-2 }
      - { id: request, kind: tour, text: Request, stop: 99, do: [run: kubectl exec client -- wget -qO- web] }
      - { id: rules, kind: tour, text: Rules, view: rules }
      - id: update
        kind: tour
        text: Update
        view: application
        do:
          - run: kubectl patch deployment web -p '{"spec":{"minReadySeconds":300}}'
          - run: kubectl set image deployment/web nginx=nginx:1.27-alpine
          - wait: 20s
      - { id: inside, kind: tour, text: Inside, inside: Pod/default/web }
`;

test("slides draw the page's views, in the handout too, and go live in them", async ({ page }) => {
  await page.route('**/views.yaml', (route) => route.fulfill({ body: LECTURE }));
  await page.goto('/?lang=en&lecture=views.yaml');
  const slide = (id: string) => page.locator(`[data-step="${id}.1"][aria-busy="false"]`);
  await expect(slide('map').locator('[data-id="Node/worker-1"][data-lit]')).toContainText('gpu');
  await expect(slide('map').locator('.zone-tray[data-lit] + p')).toHaveText('zone-c');
  await expect(slide('map').locator('.host.sel')).toHaveCSS('outline-style', 'solid');

  await page.keyboard.press('PageDown');
  await expect(slide('request').locator('.slide-request').getByText('200 OK')).toBeVisible();
  const pods = slide('request').locator('[data-id^="Pod/default/web-"]');
  await expect(pods).toHaveCount(4);
  for (const pod of await pods.all()) await expect(pod).toBeInViewport({ ratio: 0.99 });

  await page.keyboard.press('End');
  await expect(slide('inside')).toContainText('nginx:1.27');
  await page.keyboard.press('Escape');
  await page.locator('[data-id="live/playground"]').click();
  await expect(page.locator('[data-id="region/pod"]')).toContainText('nginx:1.27');
  await page.keyboard.press('F2');
  await expect(slide('inside')).toBeVisible();

  await page.keyboard.press('p');
  await expect(page.locator('[data-id="handout"] .slide-picture')).toHaveText([
    /gpu/,
    /200 OK/,
    /KUBE-SERVICES/,
    /3 old · 2 new/,
    /nginx:1.27/,
  ]);
});

test('recorded slides keep a rejection and load traffic, without unrelated workloads @release', async ({
  page,
}) => {
  const byId = (id: string) => page.locator(`[data-id="${id}"]`);
  const run = (...lines: string[]) =>
    page.evaluate(async (all) => {
      await window.kubarium.pause();
      for (const line of all) await window.kubarium.kubectl(line);
      await window.kubarium.advance('12s');
    }, lines);
  const addSlide = async (count: number) => {
    await chooseEntry(page, 'share/slide');
    await expect(byId('recording/slide').locator('img')).toHaveCount(count);
  };
  await page.goto('/?lang=en&pace=1&details=0');
  await page.evaluate(() => window.kubarium.ready);
  await run(
    'kubectl run client --image=curlimages/curl --command -- sleep infinity',
    'kubectl create deployment leftover --image=nginx:1.27',
    'kubectl create deployment web --image=nginx:1.27 --replicas=2',
    'kubectl expose deployment web --port=80',
  );
  await run('kubectl delete deployment web --as=student');
  await expect(page.locator('.flag.fail')).toHaveText('403');
  // Unless the teacher chooses the map, the slide gets the picture of the user's permissions.
  await page.locator('#tab-cluster').click();
  await addSlide(1);

  await byId('users/send').click();
  await expect(byId('users/stop')).toBeVisible();
  await run();
  await addSlide(2);
  await page.locator('#tab-application').click();
  await expect(page.locator('.load-share')).toHaveCount(2);
  await addSlide(3);
  await expect(page.getByText('Unrelated workloads are left out').first()).toBeVisible();

  await addSlide(4);
  await page.getByRole('button', { name: /^Edit slide 4/ }).click();
  await page.getByLabel('Include unrelated workloads').check();
  await page.keyboard.press('Escape');

  await chooseEntry(page, 'present/slides');
  const slide = page.locator('[data-step][aria-busy="false"]');
  await expect(slide.locator('.flag.fail').first()).toHaveText('403');
  await page.keyboard.press('PageDown');
  await expect(slide.locator('[data-id="users/headline"]')).toBeInViewport();
  await page.keyboard.press('PageDown');
  await expect(slide.locator('[data-id="stream"] .load-ribbon')).toHaveCount(3);
  await expect(slide).toContainText('Not shown: leftover');
  await page.keyboard.press('PageDown');
  await expect(slide.locator('[data-id="Deployment/default/leftover"]')).toBeVisible();
});
