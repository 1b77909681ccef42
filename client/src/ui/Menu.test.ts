import { expect, test } from 'vitest';
import { placeMenu } from './Menu.js';

const phone = { width: 390, height: 800 };
const buttonAt = (left: number, top: number) => ({ left, top, right: left + 40, bottom: top + 30 });

test('opens a menu below its button, towards the middle of the window', () => {
  const menu = { width: 200, height: 300 };
  expect(placeMenu(buttonAt(20, 10), menu, phone)).toMatchObject({ left: 20, top: 46 });
  expect(placeMenu(buttonAt(330, 10), menu, phone)).toMatchObject({ left: 170, top: 46 });
});

test('opens a menu upwards near the bottom of the window', () => {
  expect(placeMenu(buttonAt(20, 700), { width: 200, height: 300 }, phone).top).toBe(394);
});

test('keeps a wide and tall menu inside the window', () => {
  const menu = { width: 370, height: 2000 };
  for (const button of [buttonAt(100, 300), buttonAt(250, 500)]) {
    const { left, top, maxHeight } = placeMenu(button, menu, phone);
    expect(Math.min(left, top)).toBeGreaterThan(0);
    expect(left + menu.width).toBeLessThan(phone.width);
    expect(top + maxHeight).toBeLessThan(phone.height);
  }
});
