"""What Decree 307/2025 asks of a commune, a ward or a special zone, as on 31 December of the year before."""

from covenant_rules_districts.measures import PEOPLE, RATE, YES_NO

from covenant_rules.plugin import Measure, Quantity
from covenant_rules_communes.sector import communes

UNBOUNDED_RATE = Quantity("percent", low=0, high=100_000, decimals=2)
ROLES = (
    "không",
    "trung tâm cụm xã, phường",
    "trung tâm chuyên ngành cấp tỉnh",
    "trung tâm tổng hợp cấp tỉnh",
)


def _answer(name: str, vi: str, en: str) -> Measure:
    return communes.measure(name, YES_NO, vi=vi, en=en)


def _rate(name: str, vi: str, en: str, quantity: Quantity = RATE) -> Measure:
    return communes.measure(name, quantity, vi=vi, en=en)


residents = communes.measure(
    "residents",
    PEOPLE,
    vi="Dân số thường trú và tạm trú",
    en="Permanent and temporary residents",
    merge="sum",
)
permanent_residents = communes.measure(
    "permanent_residents",
    PEOPLE,
    vi="Dân số thường trú",
    en="Permanent residents",
    merge="sum",
    part_of=residents,
)
area = communes.measure(
    "area",
    Quantity("km2", low=0, high=100_000, decimals=4),
    vi="Diện tích tự nhiên",
    en="Natural area",
    merge="sum",
)
mountainous = _answer("mountainous", "Thuộc khu vực miền núi", "In a mountainous area")
in_central_city = _answer(
    "in_central_city", "Thuộc thành phố trực thuộc trung ương", "In a centrally run city"
)

self_balancing = _answer(
    "self_balancing", "Tự cân đối được thu, chi ngân sách", "Balances its own budget"
)
own_revenue = _rate(
    "own_revenue",
    "Thu ngân sách được hưởng so với tổng chi cân đối",
    "Own revenue over balanced spending",
    UNBOUNDED_RATE,
)
industry_and_services = _rate(
    "industry_and_services",
    "Tỷ trọng công nghiệp, xây dựng và dịch vụ",
    "Share of industry, construction and services",
)
non_farm_labour = _rate(
    "non_farm_labour", "Tỷ lệ lao động phi nông nghiệp", "Share of labour outside farming"
)
poverty_rate = _rate(
    "poverty_rate",
    "Tỷ lệ hộ nghèo theo chuẩn nghèo đa chiều",
    "Share of poor households, multidimensional",
)
clean_water = _rate(
    "clean_water",
    "Tỷ lệ dân số sử dụng nước sạch đáp ứng quy chuẩn",
    "Share of people with clean water",
)
piped_water = _rate(
    "piped_water",
    "Tỷ lệ dân số đô thị được cấp nước sạch qua hệ thống tập trung",
    "Share of urban people with piped water",
)
fully_online = _rate(
    "fully_online",
    "Tỷ lệ hồ sơ xử lý qua dịch vụ công trực tuyến toàn trình",
    "Share of files handled fully online",
)
province_online = _rate(
    "province_online",
    "Mức bình quân của tỉnh, thành phố về hồ sơ trực tuyến toàn trình",
    "The province's mean share of files fully online",
)
signed_digitally = _rate(
    "signed_digitally",
    "Tỷ lệ văn bản đi được ký số và gửi trên môi trường mạng",
    "Share of outgoing documents signed and sent digitally",
)

ethnic_minorities = _rate(
    "ethnic_minorities", "Tỷ lệ dân số là người dân tộc thiểu số", "Share of ethnic minorities"
)
temporary_residents = _rate(
    "temporary_residents",
    "Dân số tạm trú quy đổi so với dân số thường trú",
    "Converted temporary residents over permanent ones",
    UNBOUNDED_RATE,
)
land_border = _answer(
    "land_border", "Có đường biên giới quốc gia trên đất liền", "Has a national land border"
)
heritage = _answer(
    "heritage",
    "Có di tích quốc gia đặc biệt hoặc di sản được UNESCO công nhận",
    "Has a special national monument or UNESCO heritage",
)
safe_zone = _answer("safe_zone", "Là xã, phường an toàn khu", "Is a former revolutionary safe zone")

# The standards are in a resolution of the Standing Committee, which was not read: the unit reports the per cent.
population_of_standard = _rate(
    "population_of_standard",
    "Quy mô dân số so với tiêu chuẩn của đơn vị hành chính",
    "Population over the standard of its kind of unit",
    UNBOUNDED_RATE,
)
area_of_standard = _rate(
    "area_of_standard",
    "Diện tích so với tiêu chuẩn của đơn vị hành chính",
    "Area over the standard of its kind of unit",
    UNBOUNDED_RATE,
)
strategic = _answer(
    "strategic",
    "Có vị trí chiến lược đặc biệt quan trọng, hoặc là trung tâm du lịch quốc tế",
    "Of special strategic importance, or an international centre of tourism",
)
role = communes.measure(
    "role",
    Quantity("level", low=0, high=3, names=ROLES),
    vi="Vai trò trung tâm",
    en="Role as a centre",
)
large = _answer(
    "large",
    "Được xác định có quy mô dân số và diện tích tự nhiên lớn",
    "Judged large in population and area",
)
