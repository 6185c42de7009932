"""The patterns for how Vietnamese says numbers, amounts, caps and the like. Above each stands a text that it finds."""

from __future__ import annotations

import re
from fractions import Fraction

# “5”, “0,25” or “1.000.000”.
NUMBER = r"(?<![\w/])(?<![\dOo][.,])\d{1,12}+(?:[.,]\d{1,6}+){0,4}+"
# A multiplication: “a x 5”, or “nhân với” (times).
TIMES = r"(?:×|\*|(?<![^\W\d])x(?![^\W\d])|\bnhân với\b|\bnhân(?= \d| điểm| số điểm))"

# `điểm` (points) is also a place, a moment or a trait: `thời điểm` is a moment, and `điểm nóng` a hot spot.
_OTHER_BEFORE = "thời|địa|quan|trọng|thí|đặc|ưu|khuyết|nhược|kiểm|dứt|cao|tụ|tâm|hình|chỉ đạo|làm"
_OTHER_AFTER = (
    "nghẽn|nóng|sáng|trường|cầu|bán|đen|danh|mới|yếu|mạnh|du lịch|dân cư|phần trăm|[a-zđ] khoản"
)
_NOT_BEFORE = "".join(f"(?<!{words} )" for words in _OTHER_BEFORE.split("|"))
# “điểm”, where it means points.
POINT_WORD = rf"{_NOT_BEFORE}\b(?:điểm|diem)\b(?! (?:{_OTHER_AFTER})\b)"
# The same after a number: “5 điểm” or “5đ”.
POINTS_UNIT = rf" ?(?:điểm|đ)\b(?! (?:{_OTHER_AFTER})\b| ?%)"

# The optional end of “điểm của tiêu chí này” (the points of this criterion).
THIS_ROW = (
    r"(?: (?:của |cho |ở )?(?:tiêu chí|tiêu chuẩn|mục|nội dung|chỉ tiêu|phần)"
    r"(?: thành phần)?(?: này| đó)?)?"
)
# “điểm chuẩn” (standard points) or “số điểm tối đa” (maximum points).
STANDARD = r"(?:tổng )?(?:số |mức |thang )?điểm(?: số)? (?:tối đa|chuẩn|quy định)"
# “kế hoạch năm” (the year's plan) or “chỉ tiêu được giao” (the assigned target).
PLAN = r"(?:chỉ tiêu|kế hoạch|\bKH\b|dự toán|định mức)(?: (?:đã )?đăng k[ýí]| (?:được )?giao| đề ra| năm)?"
# “tỷ lệ” (rate) or “phần trăm” (per cent).
SHARE_WORD = r"\bt[ỷỉ] lệ\b|%|\bphần trăm\b"

# “50% số điểm” (50 % of the points) or “một nửa số điểm” (half of them).
_PART = (
    rf"(?P<part>(?<![\d/])\d/\d|{NUMBER} ?%|(?:một )?nửa)(?: ?[*×] ?| x | (?:của )?)"
    rf"(?:tổng )?(?:số |mức )?điểm(?: tối đa| chuẩn| quy định)?{THIS_ROW}"
)
# “2,5 điểm” (2.5 points).
_POINTS = rf"(?:đủ |trọn |toàn bộ |hết )?(?P<points>{NUMBER}|(?<![\d/])[13]/[24]){POINTS_UNIT}"
# “đủ điểm” (full points).
_FULL = (
    r"(?P<full>(?:đủ|trọn|hết|toàn bộ|tối đa|nguyên) (?:số )?điểm(?: tối đa| chuẩn)?"
    rf"|{STANDARD}){THIS_ROW}"
)
# Any of these three, such as “2 điểm”.
AMOUNT = rf"(?:{_PART}|{_POINTS}|{_FULL})"

# “trừ” (subtract) or “giảm 2 điểm” (less 2 points). Not `phòng trừ` (pest control).
_TAKE = (
    r"(?<!bài )(?<!phòng )(?<!loại )(?<!miễn )\b(?:trừ|phạt)(?: đi| ngay| thêm| tiếp)?"
    r"|(?<!không )\bgiảm(?= \d[\d.,]* ?đ)"
)
# “cộng thêm” (add). Not `tổng cộng` (in total).
_ADD = (
    r"(?<!tổng )(?<!khen )(?<!giải )(?<!công )\b(?:cộng|thưởng)(?: thêm| thưởng)?"
    r"|(?<!có )\b(?:tính )?thêm(?!:)"
)
# “tính” (count), “chấm” (mark) or “đạt” (reach).
_GIVE = r"(?:tính|chấm|cho|đạt|hưởng|nhận|ghi|là|bằng|tương ứng(?: với)?|tương đương)"
# “điểm đánh giá” (the score).
_POINTS_NOUN = r"(?:số )?điểm(?: đánh giá| số| chấm| đạt được)?"
# “thì bị trừ” (then loses) or “được tính” (is counted).
VERB = (
    rf"(?:\bthì )?(?:\b{_POINTS_NOUN} )?(?:\bsẽ )?(?:\b(?:được|bị) (?:điểm )?)?"
    rf"(?:(?P<take>{_TAKE})|(?P<add>{_ADD})|\b(?P<give>{_GIVE}(?: {_GIVE})?|được)):? ?"
)
# A sign in place of a verb: “-2” or “+1”. Not `1-2`, which is a range.
SIGN = r"(?:(?P<minus>(?<![\w%])(?<!\d )[-–−](?=\d)|(?<=[:(] )[-–−] |(?<=\()[-–−] )|(?P<plus>\+ ?))"
# A number without the word for points: “Tốt: 5” (good: 5), or with the group `per` “trừ 1/lần” (less 1 each time).
BARE = rf"(?P<bare>{NUMBER})(?=\)?\.?$|, |(?P<per> ?/ ?[^\W\d]))"
# “không được tính điểm” (gets no points). The group `spared` is for “không trừ điểm” (loses no points).
ZERO = (
    r"(?P<zero>\bkhông (?:được |bị )?(?:(?:cho|tính|có|chấm|đạt|cộng|(?P<spared>trừ)) )?điểm)"
    rf"{THIS_ROW}(?=\)?\.?$|, | nếu | khi | đối với )"
)
# What follows from a condition: “thì bị trừ 2 điểm” (then loses 2 points).
OUTCOME = rf"(?:{VERB})?\(?{SIGN}?(?:{AMOUNT}|{BARE})|(?:\bthì )?{ZERO}"
# Before or after a number of points, these make it a limit of some score and no outcome: “đạt từ” (reaches at least).
COMPARED_BEFORE = (
    r"(?:\b(?:từ|dưới|trên|đến|hơn|(?<!giải )(?<!hạng )nhất|thiểu|quá|hoặc)|[<>≤≥]=?|\d ?[-–]) ?$"
)
# “80 điểm trở lên” (80 points or more).
COMPARED_AFTER = r" trở (?:lên|xuống)| đến (?:dưới )?\d"

# “tối đa” (at most) or “không vượt quá” (not above).
_AT_MOST = r"(?:tối đa|không (?:được )?(?:vượt )?quá|nhiều nhất|cao nhất)"
# “bị trừ” (loses) or “được cộng” (gains).
_CAP_VERB = r"(?:(?:được |bị )?(?:trừ|cộng|thưởng|tính|chấm)(?: thêm)?|được|đạt)"
# “tổng điểm trừ của mục II” (the total penalties of section II).
_CAP_NOUN = (
    r"(?:(?:tổng (?:số )?|số |mức )?điểm|tổng|mức)(?: (?:bị |được )?(?:trừ|cộng|thưởng),?){0,2}"
    r"(?: (?:của |cho |đối với |ở |trong )?(?:các |cả |toàn )?(?:tiêu chí|tiêu chuẩn|mục|nội dung|phần)"
    r"(?: này)?)?(?: (?:đối với )?(?P<section>[a-zđ]?[\d.]*\d|[ivx]+|[a-zđ])\b\.?)?"
)
# The same after the words for `at most`: “ của mục II” (of section II).
_CAP_OF = r"(?: (?:của|cho|đối với)(?: (?:tiêu chí|mục|nội dung|phần))?(?: này| (?P<section_after>[\w.]{1,8}))?)?"
# “tổng điểm trừ không quá 5 điểm” (penalties total at most 5 points). The group `cases` is for a cap that counts
# cases, “tối đa 3 lần” (at most 3 times), and `section` for “điểm cộng của mục II tối đa 5 điểm” (bonuses of section
# II).
CAP = (
    rf"(?:\bnhưng |\bvà )?(?:\b{_CAP_NOUN} )?(?:\b{_CAP_VERB} )?"
    rf"\b(?:{_AT_MOST}|(?<=điểm )chuẩn){_CAP_OF}(?: {_AT_MOST})?(?: là| {_CAP_VERB}| bằng)?:? ?[-+]?"
    rf"(?:{AMOUNT}{THIS_ROW}(?: ?/ ?(?:năm|tiêu chí|nội dung|mục))?"
    rf"|(?P<cases>{NUMBER}) [^\W\d][^\d,;:()]{{0,25}}(?=\)?\.?$))"
)
# “trừ đến hết điểm” (subtract until no points are left).
DOWN_TO_ZERO = (
    r"(?:\btrừ )?(?:\b(?:cho )?đến (?:khi )?(?:hết|0|bằng 0)(?: (?:số )?điểm)?(?: tối đa| chuẩn)?"
    rf"{THIS_ROW}|\bkhông (?:tính |lấy |để )?(?:điểm )?âm(?: điểm)?|\b(?:tối thiểu|thấp nhất)(?: là)? 0 điểm)"
)
# “làm tròn đến 2 chữ số thập phân” (rounded to 2 decimals).
ROUNDING = r"\blàm tròn (?:đến )?0?(?P<decimals>[0-4]) (?:chữ )?số(?: thập phân| lẻ)?"
# “cho toàn bộ tiêu chí” (for the whole criterion).
FOR_ALL = r"(?:cho )?(?:toàn|cả)(?: bộ)? (?:tiêu chí|mục|nội dung)(?: này)?"

# “mỗi vụ” (each case) or “cứ 5 hộ” (every 5 households). Not `căn cứ` (basis).
EACH = r"(?<!căn )(?<!chứng )(?<!bất )(?<!luận )\bcứ\b|\bmỗi\b"
# One case, which may mean each: “vắng 01 buổi” (absent for 1 session). Not `từ 1 lần trở lên` (once or more).
ONE = (
    r"(?<!tháng )(?<!ngày )(?<!từ )(?<!quá )(?<!trên )(?<!dưới )(?<!nhất )(?<!thiểu )(?<!\d[/.,])(?<!hơn )"
    r"\b(?:01|1|một) (?!trong|đến|cửa|cách|phần|số|điểm|hàng|năm|tháng|nửa)(?![^,;]*trở lên)[^\W\d]"
)
# “triệu đồng” (million đồng). Not `tỷ lệ` (rate) or `đồng chí` (comrade).
_MONEY = r" ?(?:(?:nghìn|ngàn|tr|trđ|triệu|t[ỷỉ](?! lệ))(?: đồng)?|đồng(?! chí))\b"
# A range of money: “từ 500 triệu đến 1 tỷ” (500 million to 1 billion) is a level, although its two ends count in
# different units.
SUM_LEVEL = (
    r"(?:\b(?:từ|trên|dưới|đến|quá)|[<>≥≤]=?) ?"
    rf"(?:{NUMBER}(?:{_MONEY})? ?(?:[-–]|đến|tới)(?: dưới)? ?)?{NUMBER}{_MONEY}"
)
# “so với năm trước” (against last year).
EARLIER_PERIOD = r"\bso với [^()]{0,30}\b(?:(?:năm|quý|tháng|kỳ) (?:liền )?trước|cùng kỳ)"
# “vượt” (exceed) or “tăng” (rise).
ABOVE = r"vượt(?! quá \d+ ?đ)|tăng|cao hơn|thêm"
# “giảm” (fall) or “thiếu” (fall short).
BELOW = r"giảm|thiếu|hụt|thấp hơn|kém|không đạt|chưa đạt"

# “các trường hợp còn lại” (all other cases).
REST = r"^(?:các |những )?(?:(?:trường hợp|đơn vị|mức) )?(?:còn lại|khác)$|^ngược lại$"
# “hoàn thành 100% kế hoạch” (completes 100 % of the plan).
PLAN_MET = rf"^(?:nếu )?(?:đạt|hoàn thành)(?: (?:và|hoặc) vượt)?(?: 100 ?%)? {PLAN}(?: trở lên)?$"
# “không đạt chỉ tiêu” (misses the target).
PLAN_MISSED = rf"^(?:nếu |trường hợp )?(?:không|chưa) (?:đạt|hoàn thành)(?: {PLAN})?$"
# “không có báo cáo” (no report).
NEGATION = r"^(?:nếu |trường hợp )?(?:không|chưa)\b"
# A word of a lower level: “nộp chậm” (sent late) or “thiếu” (incomplete).
LESSER = r"\b(?:không|chưa|chậm|trễ|muộn|thiếu|còn|nhưng|dưới|một phần|quá hạn|sai|mới|bị)\b"
# One level among several: “từ 80%” (from 80 %), “loại khá” (rated fair) or “giải nhì” (second prize).
LEVEL = (
    r"^(?:đạt |có )?(?:từ|dưới|trên|[<>≥≤]) ?\d|\btrở (?:lên|xuống)\b|^mức\b|\bgiải (?:nhất|nhì|ba|khuyến)"
    r"|(?:^|\b(?:loại|đạt|hoàn thành) )(?:xuất sắc|giỏi|tốt|khá|trung bình|yếu|kém)\b|^hoàn thành nhiệm vụ$"
)
# A component that is named like “chất lượng hồ sơ” (quality of the files) is a matter of degree.
DEGREE = (
    r"^(?:mức độ|chất lượng|hiệu quả|tính|năng lực|ý thức|tinh thần|thái độ|kỹ năng|khả năng"
    r"|công tác|kết quả|nội dung|hình thức|về)\b"
)
# One that is named like “có kế hoạch” (has a plan) holds or does not.
FACT = r"\b(?:nếu|có|không|đã|đủ|đúng|kịp thời|đạt|hoàn thành|ban hành|được|ít nhất|tối thiểu)\b|%"

# “không phát sinh hồ sơ” (no files arose), which may be an exemption or an achievement.
NOT_ARISING = (
    r"\bkhông (?:phát sinh|thuộc (?:phạm vi|đối tượng|diện)|được (?:\w+ ){0,4}(?:giao|phân công)"
    r"|có (?:chức năng|nhiệm vụ)"
    r"|áp dụng)\b"
)
# “không thuộc đối tượng” (is not concerned), which is no achievement.
NOT_CONCERNED = r"\bkhông (?:thuộc (?:phạm vi|đối tượng)|có (?:chức năng|nhiệm vụ) này|được giao)\b"
# “không đánh giá tiêu chí này” (this criterion is not scored).
NOT_SCORED = (
    r"không (?:phải )?(?:đánh giá|áp dụng|chấm|tính|xét)(?: chấm)?(?: điểm)? "
    r"(?:đối với )?(?:nội dung|tiêu chí|mục|chỉ tiêu)"
    r"|không áp dụng (?:đối )?(?:với|cho) (?:các |những )?"
    r"(?:đơn vị|cơ quan|trường(?! hợp)|xã|phường|huyện|sở|phòng|khối|cụm)\b"
    r"|được miễn (?:chấm|đánh giá|tiêu chí)"
)
# “không tính vào tổng điểm tối đa” (does not count towards the maximum total).
SCALE_SHRINKS = (
    r"(?:giảm(?: trừ)?|loại(?: trừ| ra)?|trừ) (?:khỏi |vào )?(?:tổng )?(?:số )?điểm (?:tối đa|chuẩn) tương ứng"
    r"|điểm (?:tối đa|chuẩn) (?:được |sẽ )?giảm(?: trừ)? tương ứng"
    r"|(?:loại(?: ra| trừ)? khỏi|không tính vào) (?:tổng điểm (?:tối đa|chuẩn)|mẫu số)"
)
# “Hội đồng xem xét cho điểm” (the council considers it and gives points).
BY_PEOPLE = (
    r"\b(?:hội đồng|tổ thẩm định|khối|cụm|ban giám khảo|thủ trưởng|lãnh đạo)\b.{0,40}?"
    r"\b(?:chấm|cho điểm|bình xét)"
)
# “Đạt/không đạt” (met/not met).
MET_OR_NOT = r"^(?:chấm |đánh giá )?(?:đạt ?/ ?(?:không|chưa) đạt|có ?/ ?không)$"
# “tính theo tỷ lệ hoàn thành” (counted by the rate of completion).
IN_PROPORTION = (
    r"(?:^|(?<=: )|\b(?:thì )?(?:điểm )?(?:được )?(?:chấm|tính|cho|quy đổi)(?: điểm)? )"
    r"(?:tương ứng )?(?:theo|tương ứng(?: với)?) t[ỷỉ] lệ\b(?P<name>(?:(?!điểm|trừ|nếu)[^\d:;,]){0,80})$"
)
# These say what is measured or how it is shown, whatever figures they hold: “Minh chứng: 2 biên bản” (evidence: 2
# minutes of meetings).
EXPLANATION = (
    r"^\(?(?:yêu cầu|phạm vi|thống kê|mẫu số|tử số|nguồn|minh chứng|tài liệu|hồ sơ (?:minh|kiểm) chứng"
    r"|căn cứ|trong đó|tính t[ỷỉ] lệ)\b|^t[ỷỉ] lệ[^=]{0,150}=|÷|theo dõi, kiểm tra"
)
# “chỉ chọn một mức” (choose only one level).
ONLY_ONE = r"\bchỉ (?:được )?(?:điền|chọn|chấm|tính|lấy)\b[^.;]{0,30}\b(?:0?1|một|cao nhất)\b"
# Words that let only one of several amounts count: “chỉ trừ mức cao nhất” (subtract only the highest).
CHOICE = (
    r"\bchỉ (?:được |bị )?(?:điền|chọn|chấm|tính|lấy|trừ|cộng|áp dụng|xét|hưởng)\b[^;]{0,40}?"
    r"\b(?:0?1(?![\d.,])|một|nhất|đầu)\b"
    r"|\b(?:trừ )?(?:theo|mức|lấy|tính)\b[^;:\d]{0,20} (?:cao|thấp|nặng|nhẹ|lớn) (?:nhất|hơn)(?! ?[\w:])"
    r"|\bkhông (?:được )?(?:cộng|trừ|tính) (?:dồn|gộp|trùng|đồng thời|lũy kế|luỹ kế)|^\W*hoặc\b"
    r"|\b(?:một|0?1) (?:trong (?:các |\w+ )?(?:mức|cách|phương án)|\w+ duy nhất)\b"
    r"|\bchọn (?:một|0?1|mức)\b|\bt(?:ùy|uỳ) (?:theo )?(?:mức|tính chất)|\btrừ \w+ đầu\b"
)
# Words that let all count: “cộng dồn” (cumulative).
ADDING_UP = r"\b(?:cộng|trừ|tính) (?:dồn|gộp)\b"
# Before a colon, these name a level as often as they take or add points: “Bị xử phạt: 2 điểm” (was fined: 2 points).
SPLIT_VERB = r"\b(?:xử phạt|tiền thưởng|có thưởng): ?\d"
# Words whose second half could also begin the verb of an amount: “công nhận” (recognised) ends with `nhận` (receive).
COMPOUND = (
    r"\b(?:(?:công|xác|chứng|tiếp|ghi|thừa|chấp|đảm|ký) nhận|(?:chuẩn|thiết|trang|dự) bị"
    r"|(?:công|cân|văn|mặt) bằng|(?:máy|vi|ước|dự) tính|(?:thụ|ảnh) hưởng|(?:truyền|thành) đạt)\b"
)
# A number beside the word for points: “5 điểm” or “điểm là 5” (the points are 5).
POINTS_FIGURE = (
    rf"(?P<before>{NUMBER}){POINTS_UNIT}"
    rf"|{POINT_WORD}(?: số)?(?: là| bằng| ?[:=])? (?P<after>{NUMBER})(?! ?[%/)]|,? (?:khoản|điều|mục)\b)"
)
# “(ví dụ: 2 vụ trừ 1 điểm)” (for example: 2 cases cost 1 point).
EXAMPLE = r"\((?:ví dụ|vd)\b[^()]*(?:\([^()]*\)[^()]*)*\)|^(?:ví dụ|vd)\b.*"
# Any sign that words change the score: “2 điểm”, “hệ số” (coefficient) or “hạ một bậc” (one class lower).
ABOUT_POINTS = (
    rf"\d{POINTS_UNIT}|\d ?(?:diem|d)\b|\b(?:trừ|cộng|thưởng|mất|hạ|chia|nửa|hết) (?:số )?điểm\b(?! {_OTHER_AFTER})"
    rf"|\bđiểm (?:trừ|cộng(?! đồng)|thưởng|liệt|tối đa|chuẩn|bằng|=)"
    r"|(?<!bài )\btrừ (?:từ |đến )?\d|công thức|hệ số|nhân đôi|gấp đôi|quy đổi"
    rf"|[\d)%] ?{TIMES}|{TIMES} ?\d|×|(?<![<>])=|không (?:được )?(?:xếp loại|xếp hạng|xét thi đua)|\bhạ (?:\w+ )?bậc"
    r"|\báp dụng mức\b|\bkhông (?:được |cho |tính |chấm )điểm|\bkhông (?:chấm|tính)$"
    r"|\([a-z](?: ?\+ ?[a-z])+\)"
)
# “Nếu nộp chậm” (if sent late).
CONDITIONAL = r"^(?:nếu|trường hợp|riêng)\b|\bthì\b"
# A condition with some consequence, although neither a figure nor points are named: “Không nộp: nhắc nhở” (not sent:
# a reprimand).
CONSEQUENCE = (
    r"^(?:không|chưa|chậm|trễ|thiếu|vi phạm)\b[^:]*: \w|\bchỉ\b.*\bkhi\b|\bmới (?:được|đạt)\b"
)
# The rank of an honour: “giải nhì” (second prize) or “cấp tỉnh” (provincial level).
RANK = (
    r"(?:^|\bgiải |\bhạng )(?:nhất|nhì|ba|khuyến khích|kk)\b|\b(?:loại|giải) [abc]\b"
    r"|\bcấp (?:quốc|toàn quốc|trung ương|bộ|tỉnh|thành phố|huyện|xã|cơ sở|trường|ngành)\b"
)
# A count that begins at a certain case: “từ lần thứ hai trở đi” (from the second time on).
ORDINAL = r"\b(?:lần|ngày|vụ|buổi) thứ \w|\blần (?:\d|đầu)|\btrở đi\b"


def search_pattern(expression: str, text: str) -> re.Match[str] | None:
    """Return the first place where *expression* stands in *text*, in small or capital letters."""
    return re.search(expression, text, re.IGNORECASE)


def read_number(text: str, *, may_group: bool = False, decimal_mark: str = "") -> Fraction | None:
    """Return the number that *text* writes, or None where it has two readings.

    With *may_group*, points separate the thousands, as they do in a count of people.
    A *decimal_mark* is known never to separate them.

    >>> read_number("0,25"), read_number("1.000"), read_number("3.500", may_group=True)
    (Fraction(1, 4), None, Fraction(3500, 1))
    >>> read_number("1,125", decimal_mark=",")
    Fraction(9, 8)
    """
    if may_group and re.fullmatch(r"-?[1-9]\d{0,2}(?:\.\d{3})+(?:,\d+)?", text):
        return Fraction(text.replace(".", "").replace(",", "."))
    ambiguous = re.fullmatch(r"-?[1-9]\d{0,2}([.,])\d{3}", text)
    if ambiguous and ambiguous[1] != decimal_mark:
        return None
    if re.fullmatch(r"-?\d{1,30}(?:[.,]\d{1,30}|/[1-9]\d{0,30})?", text):
        return Fraction(text.replace(",", "."))
    return None
