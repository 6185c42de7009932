covenant: tasks
units: [{unit: xa-an-binh, title: {vi: Xã An Bình, en: An Binh}}]
