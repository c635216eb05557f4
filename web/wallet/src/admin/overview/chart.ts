// Draws charts with Chart.js. The overview loads this file on demand, and only the parts of the library that it uses.
import {
    BarController,
    BarElement,
    CategoryScale,
    Chart,
    Filler,
    Legend,
    LinearScale,
    LineController,
    LineElement,
    PointElement,
    Tooltip,
} from 'chart.js';
import { locale } from '../../lib/format';

Chart.register(
    BarController,
    BarElement,
    CategoryScale,
    Filler,
    Legend,
    LinearScale,
    LineController,
    LineElement,
    PointElement,
    Tooltip,
);

export interface ChartData {
    /** `columns` are vertical, and `bars` are horizontal. */
    kind: 'columns' | 'bars' | 'line';
    labels: string[];
    series: { label: string; values: number[] }[];
}

/** In Latin letters. A Japanese character is about twice as wide. */
const LABEL_LENGTH_MAX = 20;

/** Returns the color of a design token in the current theme. A canvas cannot resolve custom properties. */
function colorOf(canvas: HTMLCanvasElement, token: string) {
    canvas.style.color = `var(${token})`;
    return getComputedStyle(canvas).color;
}

function shorten(label = '') {
    const letters = [...label];
    const lengthMax = /^[\p{sc=Latin}\p{sc=Common}]*$/u.test(label) ? LABEL_LENGTH_MAX : LABEL_LENGTH_MAX / 2;
    return letters.length > lengthMax ? `${letters.slice(0, lengthMax - 1).join('')}…` : label;
}

/** Draws a chart, and returns the function that removes it. */
export function drawChart(canvas: HTMLCanvasElement, { kind, labels, series }: ChartData) {
    const [accent, soft, second, text, grid] = [
        '--accent',
        '--accent-soft',
        '--border-control',
        '--text-muted',
        '--border',
    ].map((token) => colorOf(canvas, token));
    Chart.defaults.font.family = getComputedStyle(canvas).fontFamily;
    const categories = {
        grid: { display: false },
        border: { color: grid },
        ticks: {
            color: text,
            autoSkip: kind !== 'bars',
            maxRotation: 0,
            callback: (at: unknown) => shorten(labels[Number(at)]),
        },
    };
    const numbers = {
        beginAtZero: true,
        grid: { color: grid, drawTicks: false },
        border: { display: false },
        ticks: { color: text, maxTicksLimit: 5, maxRotation: 0, padding: 8, precision: 0 },
    };
    const chart = new Chart(canvas, {
        type: kind === 'line' ? 'line' : 'bar',
        data: {
            labels,
            datasets: series.map(({ label, values }, index) =>
                kind === 'line'
                    ? {
                          label,
                          data: values,
                          fill: true,
                          borderColor: accent,
                          backgroundColor: soft,
                          pointBackgroundColor: accent,
                          borderWidth: 2,
                      }
                    : {
                          label,
                          data: values,
                          backgroundColor: index ? second : accent,
                          borderRadius: 4,
                          maxBarThickness: 22,
                      },
            ),
        },
        options: {
            animation: false,
            maintainAspectRatio: false,
            locale: locale(),
            indexAxis: kind === 'bars' ? 'y' : 'x',
            interaction: { mode: 'index', intersect: false, axis: kind === 'bars' ? 'y' : 'x' },
            scales: kind === 'bars' ? { x: numbers, y: categories } : { x: categories, y: numbers },
            plugins: {
                legend: {
                    display: series.length > 1,
                    position: 'bottom',
                    labels: { color: text, boxWidth: 10, boxHeight: 10 },
                },
            },
        },
    });
    return () => chart.destroy();
}
