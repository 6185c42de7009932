covenant: vi-du
units: [{unit: a, title: {vi: A, en: A}}]
