# The article prints no score, quota or total: none of its figures can be recomputed.
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
title:
  vi: Số liệu công bố của Khối thi đua các cơ quan Nội chính tỉnh Nam Định, năm 2023
  en: Published figures of the internal-affairs bloc of Nam Định province, 2023
figures:
  - id: 1-qua-han
    says: không có vụ án, vụ việc nào quá thời hạn giải quyết
    zero: {}
    expect: not_checkable
  - id: 1-dinh-chi
    says: không có vụ án, bị can nào phải đình chỉ do không phạm tội
    zero: {}
    expect: not_checkable
  - id: 1-vo-toi
    says: không có bị cáo nào Tòa án tuyên không phạm tội
    zero: {}
    expect: not_checkable
  - id: 2-toi-pham
    says: không để phát sinh tội phạm có tổ chức, băng, nhóm tội phạm
    zero: {}
    expect: not_checkable
  - id: 2-tu-diem
    says: không để tồn tại tụ điểm tệ nạn xã hội phức tạp
    zero: {}
    expect: not_checkable
  - id: 3-can-cuoc
    says: hoàn thành cấp căn cước công dân gắn chíp cho 100% công dân đủ điều kiện trên địa bàn
    completion: {percent: 100}
    expect: not_checkable
  - id: 3-thi-hanh-an
    says: tổ chức thi hành án đúng thời hạn, đúng pháp luật đối với 100% các bản án
    completion: {percent: 100}
    expect: not_checkable
  - id: 3-giao-quan
    says: hoàn thành 100% chỉ tiêu giao quân
    completion: {percent: 100}
    expect: not_checkable
  - id: 4-dinh-danh
    says: xếp thứ nhất toàn quốc về chỉ tiêu kích hoạt tài khoản định danh điện tử
    words: {}
    expect: not_checkable
  - id: 4-du-an
    says: là một trong 2 đơn vị đứng đầu toàn quốc về tiến độ thực hiện chỉ tiêu Dự án cơ sở dữ liệu quốc gia về dân cư
    words: {}
    expect: not_checkable
  - id: "5"
    says: (văn bản không in điểm, hạn mức, tổng số)
    words: {}
    expect: not_checkable
